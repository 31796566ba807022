%{load:packaging/rpm/macros}
Name: ocf-grpc
Summary: The gRPC gateway of Ocf high-availability clusters
%ocf_header
Requires: ocf = %{version}-%{release}
Requires: %ocf_openssl
Requires(post): systemd
Requires(preun): systemd

%description
The gateway serves the requests of an Ocf node to programs in any language:
on a Unix socket, or on TCP with mutual TLS and a right for each certificate.

Installing or upgrading this package never starts or restarts the gateway.

%install
%ocf_unpack

%post
systemd-sysusers ocf-grpc.conf
%ocf_reload

%preun
%ocf_stop_at_removal ocf-grpc.service

%postun
%ocf_reload

%files
%license /usr/share/licenses/ocf-grpc
/usr/bin/*
/usr/lib/systemd/system/*
/usr/lib/sysusers.d/*
/usr/share/man/man1/*
/usr/share/ocf/*

%changelog
%ocf_changelog
