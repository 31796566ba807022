%{load:packaging/rpm/macros}
Name: libocf1
Summary: C client library of Ocf high-availability clusters
%ocf_header
Requires: %ocf_openssl

%description
libocf gives programs the membership, quorum, process groups, votes, barriers,
locks, replicated state and events of a cluster.

Replacements for the libraries of Corosync and for libdlm are in private
directories. No program uses them unless it is told to.

%package -n libocf-devel
Summary: C headers and examples for Ocf high-availability clusters
Group: Development/Libraries/C and C++
Requires: libocf1 = %{version}-%{release}

%description -n libocf-devel
The headers and the pkg-config file for programs that use libocf and for
plug-ins of the node, with examples in C and Python.

%install
%ocf_unpack
mv lib lib64
mv share/doc/libocf share/doc/libocf-devel
# rpmbuild finds the dependencies only of libraries that are executable.
find lib64 -type f -name '*.so*' -exec chmod 755 {} +
sed -i 's,^prefix=.*,prefix=/usr,; s,^libdir=.*,&64,' lib64/pkgconfig/ocf.pc

%post -p /sbin/ldconfig

%postun -p /sbin/ldconfig

%files
%license /usr/share/licenses/libocf1
/usr/lib64/libocf.so.1
/usr/lib64/ocf

%files -n libocf-devel
%doc /usr/share/doc/libocf-devel
/usr/include/ocf
/usr/lib64/libocf.so
/usr/lib64/pkgconfig/ocf.pc

%changelog
%ocf_changelog
