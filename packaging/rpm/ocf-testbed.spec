%{load:packaging/rpm/macros}
Name: ocf-testbed
Summary: Simulator and lab for Ocf high-availability clusters
%ocf_header
Requires: ocf = %{version}-%{release}
Recommends: (dejavu-sans-fonts or dejavu-fonts)

%description
The testbed runs the code of an Ocf node in a deterministic simulator or in a
lab of namespaces. It rehearses the failures of a cluster and reports how long
each service would be down.

It adds commands such as rehearse, sim and real to the program ocf.

%install
%ocf_unpack
chmod 755 libexec/ocf/*.so

%files
%license /usr/share/licenses/ocf-testbed
%doc /usr/share/doc/ocf-testbed
/usr/libexec/ocf/*

%changelog
%ocf_changelog
