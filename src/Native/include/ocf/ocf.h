/* All of libocf. ocf/session.h has the rules of its calls. */
#ifndef OCF_OCF_H
#define OCF_OCF_H

#include <ocf/barrier.h>
#include <ocf/election.h>
#include <ocf/event.h>
#include <ocf/group.h>
#include <ocf/lock.h>
#include <ocf/membership.h>
#include <ocf/oc_event.h>
#include <ocf/oc_membership.h>
#include <ocf/quorum.h>
#include <ocf/service.h>
#include <ocf/session.h>
#include <ocf/state.h>
#include <ocf/vote.h>

#endif
