/*
 * A session with the node on this machine, and the rules of all calls.
 *
 * A call returns -1 and sets errno if it fails. Handles are positive. Any thread may make any call, also from a
 * callback. Timeouts are in milliseconds, and -1 means none. Text is UTF-8. A callback's arguments are valid until it
 * returns. A child of fork() opens sessions of its own.
 *
 *   EBADF      the handle is closed, of another kind, or of another process
 *   EINVAL     an argument is wrong, or the cluster has refused the request
 *   EACCES     the user lacks the right
 *   EAGAIN     nothing was done; try again
 *   ETIMEDOUT  no answer came in time; a change may have been made
 *   ENOTCONN   no node answers. The session has lost all that it held; a change in progress may have been made.
 *   ENOTSUP    the call or option is not supported
 */
#ifndef OCF_SESSION_H
#define OCF_SESSION_H

#ifdef __cplusplus
extern "C" {
#endif

typedef int ocf_session_t;

/* In place of a socket, also in OCF_SOCKET: the Corosync of this machine, for membership, quorum and groups. */
#define OCF_COROSYNC "corosync:"

/*
 * With NULL the socket is that of OCF_SOCKET, or else that of the only Ocf node on this machine. Waits for ten seconds
 * at most. OCF_COROSYNC fails with ELIBACC without Corosync's own libraries.
 */
ocf_session_t ocf_open(const char *socket);

/*
 * Releases all that the session holds, and drops its pending callbacks. Calls that wait fail with EBADF. No call that
 * closes a handle waits for a callback on another thread: keep its context until that ocf_dispatch has returned.
 * Such a call waits up to five seconds for the node.
 */
int ocf_close(ocf_session_t session);

/* A descriptor that is readable while a callback is pending, and once the node is lost. Only poll it. */
int ocf_fd(ocf_session_t session);

/*
 * Waits for a callback, runs the pending ones on this thread, and returns their number: 0 after the timeout. Fails
 * with EINTR after a signal, and with ENOTCONN when the node is lost and the last callback has run.
 */
int ocf_dispatch(ocf_session_t session, int timeout);

/* Why this thread's last failed call has failed. The text is valid until the thread's next failure. */
const char *ocf_last_error(void);

#ifdef __cplusplus
}
#endif
#endif
