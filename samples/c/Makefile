CFLAGS ?= -O2 -Wall -Wextra
CPPFLAGS += $(shell pkg-config --cflags ocf)
LDLIBS += $(shell pkg-config --libs ocf)
PROGRAMS := $(basename $(wildcard *.c))

.PHONY: all clean
all: $(PROGRAMS)

clean:
	$(RM) $(PROGRAMS)
