#!/bin/sh
# repository.sh PACKAGES FOLDER FINGERPRINT: for `./package repository`. Makes FOLDER, a signed repository with copies
# of the .deb and RPM files in PACKAGES, of all versions and architectures.
set -eu
packages=$1 folder=$2 key=$3

need() {
    command -v "$1" > /dev/null && return
    echo "package: '$1' is not in PATH; apt-get install $2" >&2
    exit 69
}

sign() { gpg --local-user "$key" --digest-algo SHA256 --armor "$@"; }

# apt trusts a package by its checksum in the signed index.
index_deb() {
    need apt-ftparchive apt-utils
    apt-ftparchive packages . > Packages
    release=$(apt-ftparchive -o APT::FTPArchive::Release::Origin=Ocf -o APT::FTPArchive::Release::Label=Ocf release .)
    echo "$release" | sign --clearsign > InRelease
}

# dnf checks the signature of each package, and zypper that of the index.
index_rpm() {
    need rpmsign rpm
    need createrepo_c createrepo-c
    rpmsign --addsign --define "__gpg $(command -v gpg)" --define "_gpg_name $key" --define '_gpg_digest_algo sha256' \
        ./*.rpm > /dev/null
    createrepo_c --quiet --no-database --general-compress-type gz .
    sign --detach-sign repodata/repomd.xml
}

for kind in deb rpm; do
    set -- "$packages"/*.$kind
    [ -e "$1" ] || continue
    install -D -m 644 -t "$folder/$kind" "$@"
    (cd "$folder/$kind"; "index_$kind")
done
if [ ! -d "$folder" ]; then
    echo "package: $packages has no .deb and no RPM; name a package too, as in 'node rpm repository'" >&2
    exit 64
fi
gpg --armor --export-options export-minimal --export "$key" > "$folder/ocf.asc"
