#!/bin/sh
# disk.sh ACTION IMAGE FOLDER: the disk of a node, an ext4 file system in IMAGE that is mounted at FOLDER.
# Needs root. The name of the image is unique, and the kernel reports it even if the file was deleted.
set -eu
PATH=$PATH:/usr/sbin:/sbin
action=$1 image=$2 folder=$3
shift 3

# The image is sparse, and only takes up the space that was written.
blocks=131072

prerequisites() {
  [ "$(id -u)" -eq 0 ] || fail 'this needs root'
  for tool in mkfs.ext4 mount mountpoint perl; do
    command -v "$tool" >/dev/null || fail "this needs the program $tool"
  done
}

create() {
  mkdir -p "$folder"
  dd if=/dev/null of="$image" bs=4096 seek="$blocks" 2>/dev/null
  mkfs.ext4 -q -F -m 0 -b 4096 -E "root_owner=$(stat -c %u:%g "$1")" "$image"
  attach
  rmdir "$folder/lost+found"
  sync -f "$folder"
}

# Journal commits also flush unsynced data, so they are rare.
attach() {
  mount -o loop,noatime,commit=300 "$image" "$folder"
}

# Sets $device to the name of the loop device, if there is one.
find_device() {
  device=$(grep -slF "/${image##*/}" /sys/block/loop*/loop/backing_file | cut -d / -f 4)
  [ -n "$device" ]
}

# Makes the disk the working directory. What is mounted at a path can change at any time, even to the
# host's own file system, so the actions that can destroy one use only this verified directory.
enter() {
  if ! { find_device && cd "$folder" && [ "$(mountpoint -d .)" = "$(cat "/sys/block/$device/dev")" ]; }; then
    fail "the disk ${image##*/} is no longer mounted at $folder"
  fi
}

# Reserves all blocks for the file system itself, so that the node sees no file of ours.
fill() {
  enter
  echo $((blocks - 1)) >"/sys/fs/ext4/$device/reserved_clusters"
}

free() {
  enter
  echo $((blocks / 50)) >"/sys/fs/ext4/$device/reserved_clusters"
}

# cut_power [PID]: waits for a line of input, suspends the process group, and shuts the file system down
# without writing anything (FS_IOC_SHUTDOWN, with FSOP_GOING_FLAGS_NOLOGFLUSH). Everything else is done
# beforehand, so that this can overtake a sync.
cut_power() {
  [ -f "$image" ] || fail "the image $image was deleted, so all its data would be lost"
  enter
  exec perl -e '
    $| = 1;
    open(my $disk, "<", ".") or die "$!\n";
    print "armed\n";
    defined(<STDIN>) or exit;
    kill("STOP", -$_) for @ARGV;
    ioctl($disk, 0x8004587d, my $flags = pack("L", 2)) or die "the shutdown failed: $!\n";
    print "fired\n";' "$@"
}

remount() {
  [ -f "$image" ] || fail "the image $image was deleted, so all its data would be lost"
  remove
  attach
}

# Unmounts the disk, and waits until the device is released. The image remains.
remove() {
  find_device || return 0
  ! (enter) 2>/dev/null || umount --lazy "$folder"
  # Newer mount namespaces have a copy of the mount, which removing the mount point detaches.
  rmdir "$folder" && mkdir "$folder"
  attempts=500
  while find_device; do
    [ $((attempts -= 1)) -gt 0 ] || fail "the disk $image is still in use, as /dev/$device"
    sleep 0.02
  done
}

fail() {
  echo "$1" >&2
  exit 1
}

"$action" "$@"
