Name: base-system
Version: 1
Release: 1
Summary: What Red Hat and SUSE provide of our requirements
License: Apache-2.0
Provides: /bin/sh /sbin/ldconfig /usr/bin/pkg-config systemd glibc = 2.34 rtld(GNU_HASH) libssl.so.3()(64bit)
Provides: %(ls /lib64/ld-*.so.? /lib/*/lib[cm].so.6 | %{_rpmconfigdir}/elfdeps --provides | xargs)

%description
The machines of the tests run Debian, so their RPM database is empty without this.

%files
