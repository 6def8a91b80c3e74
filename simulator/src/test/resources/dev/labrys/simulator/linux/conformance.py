"""Checks of system calls that must hold on Linux and on its model. They use the current directory."""

import ctypes
import errno
import fcntl
import mmap
import os
import select
import signal
import socket
import struct
import subprocess
import threading
import time
import traceback

LIBC = ctypes.CDLL(None, use_errno=True)
CASES = []
case = CASES.append


def fails(code, function, *arguments):
    try:
        function(*arguments)
    except OSError as error:
        assert error.errno == code, error
    else:
        raise AssertionError(f"expected {errno.errorcode[code]}")


def create(name, data=b""):
    fd = os.open(name, os.O_RDWR | os.O_CREAT)
    os.write(fd, data)
    return fd


def connection():
    with socket.create_server(("127.0.0.1", 0)) as listener:
        client = socket.create_connection(listener.getsockname())
        server, address = listener.accept()
    assert address == client.getsockname()
    return client, server


@case
def files_have_holes_and_positions():
    fd = create("a", b"abc")
    os.pwrite(fd, b"z", 5000)
    assert os.lseek(fd, 0, os.SEEK_CUR) == 3
    assert os.read(os.dup(fd), 2) == b"\0\0"
    assert os.lseek(fd, 0, os.SEEK_CUR) == 5
    os.ftruncate(fd, 2)
    os.posix_fallocate(fd, 0, 6000)
    os.fsync(fd)
    assert os.pread(fd, 9000, 0) == b"ab" + bytes(5998)
    fails(errno.EINVAL, os.lseek, fd, -1, os.SEEK_SET)


@case
def open_flags_apply():
    create("a", b"12")
    os.writev(os.open("a", os.O_WRONLY | os.O_APPEND | os.O_DSYNC), [b"3", b"45"])
    parts = [bytearray(1), bytearray(9)]
    assert os.readv(os.open("a", os.O_RDONLY), parts) == 5 and parts[1][:4] == b"2345"
    fails(errno.EBADF, os.write, os.open("a", os.O_RDONLY), b"x")
    fails(errno.EBADF, os.read, os.open("a", os.O_WRONLY | os.O_TRUNC), 1)
    assert os.stat("a").st_size == 0
    fd = create("a", b"1")
    os.lseek(fd, 0, os.SEEK_SET)
    fcntl.fcntl(fd, fcntl.F_SETFL, os.O_APPEND)
    os.write(fd, b"2")
    assert os.pread(fd, 9, 0) == b"12"
    fails(errno.EEXIST, os.open, "a", os.O_CREAT | os.O_EXCL)
    fails(errno.ENOTDIR, os.open, "a", os.O_DIRECTORY)
    fails(errno.EISDIR, os.open, ".", os.O_RDWR)


@case
def directories_follow_renames():
    os.makedirs("d/e")
    directory = os.open("d", os.O_RDONLY)
    os.rename("d", "moved")
    os.mkdir("f", dir_fd=directory)
    assert sorted(os.listdir("moved")) == ["e", "f"]
    fails(errno.ENOTEMPTY, os.rmdir, "moved")
    fails(errno.EISDIR, os.unlink, "moved/e")
    fails(errno.EINVAL, os.rename, "moved", "moved/e/g")
    fails(errno.ENOENT, os.stat, "d")


@case
def long_listings_are_complete():
    names = {f"{number:0200}" for number in range(400)}
    for name in names:
        os.close(create(name))
    assert sorted(os.listdir()) == sorted(names)


@case
def open_files_outlive_their_names():
    fd = create("a", b"old")
    os.link("a", "b")
    assert os.fstat(fd).st_nlink == 2
    create("c", b"new")
    os.rename("c", "a")
    os.unlink("b")
    assert os.pread(fd, 9, 0) == b"old" and os.fstat(fd).st_nlink == 0


@case
def symbolic_links_are_followed():
    os.mkdir("d")
    os.symlink("d", "link")
    os.symlink("../link/a", "d/b")
    fails(errno.ENOENT, os.stat, "d/b")
    create("link/b", b"abc")
    assert os.stat("d/a").st_size == 3 and os.path.islink("link/b") and os.readlink("d/b") == "../link/a"
    fails(errno.EEXIST, os.symlink, "x", "link")
    os.rename("link", "moved")
    assert sorted(os.listdir("moved")) == ["a", "b"]
    os.unlink("moved")
    assert os.listdir(".") == ["d"]
    os.symlink("loop", "loop")
    fails(errno.ELOOP, os.stat, "loop")


@case
def datagram_pairs_keep_boundaries():
    first, second = socket.socketpair(type=socket.SOCK_DGRAM)
    first.send(b"ab")
    first.send(b"c")
    second.send(b"d")
    assert [second.recv(9), second.recv(9), first.recv(9)] == [b"ab", b"c", b"d"]


@case
def pipes_have_a_size():
    assert fcntl.fcntl(os.pipe()[0], fcntl.F_GETPIPE_SZ) >= 4096


@case
def shared_mappings_are_coherent():
    fd = create("a", bytes(8192))
    shared, private = mmap.mmap(fd, 8192), mmap.mmap(fd, 8192, mmap.MAP_PRIVATE)
    os.pwrite(fd, b"w", 4096)
    shared[0:1], private[1:2] = b"s", b"p"
    shared.flush()
    assert shared[4096:4097] == b"w" and os.pread(fd, 2, 0) == b"s\0"
    LIBC.mmap.restype = ctypes.c_void_p
    deleted = create("b", b"b")
    address = LIBC.mmap(None, 1, mmap.PROT_READ, mmap.MAP_SHARED, deleted, 0)
    os.close(deleted)
    os.unlink("b")
    assert mmap.mmap(create("c", b"c"), 1)[:] + ctypes.string_at(address, 1) == b"cb"


@case
def locks_belong_to_open_files():
    first, second = create("a"), create("a")
    fcntl.flock(first, fcntl.LOCK_EX)
    fails(errno.EAGAIN, fcntl.flock, second, fcntl.LOCK_SH | fcntl.LOCK_NB)
    threading.Timer(0.01, os.close, [first]).start()
    fcntl.flock(second, fcntl.LOCK_EX)


@case
def streams_have_flow_control_and_ends():
    client, server = connection()
    data = os.urandom(1000) * 2000
    threading.Thread(target=lambda: (client.sendall(data), client.shutdown(socket.SHUT_WR))).start()
    assert server.recv(3, socket.MSG_PEEK | socket.MSG_WAITALL) == data[:3]
    assert server.makefile("rb").read() == data
    server.sendmsg([b"a", b"b"])
    assert client.recvmsg(9)[0] == b"ab"


@case
def closing_with_unread_data_resets():
    client, server = connection()
    client.send(b"x")
    select.select([server], [], [])
    server.close()
    fails(errno.ECONNRESET, client.recv, 1)
    fails(errno.EPIPE, client.send, b"x")


@case
def ports_are_exclusive_and_refuse_without_a_listener():
    bound = socket.socket()
    bound.bind(("127.0.0.1", 0))
    fails(errno.EADDRINUSE, socket.socket().bind, bound.getsockname())
    fails(errno.ECONNREFUSED, socket.socket().connect, bound.getsockname())
    fails(errno.ENOTCONN, bound.getpeername)


@case
def receives_time_out():
    client, _server = connection()
    fails(errno.EAGAIN, client.recv, 1, socket.MSG_DONTWAIT)
    client.setsockopt(socket.SOL_SOCKET, socket.SO_RCVTIMEO, struct.pack("ll", 0, 20_000))
    fails(errno.EAGAIN, client.recv, 1)
    assert select.select([client], [], [], 0.01) == ([], [], [])


@case
def datagrams_keep_their_bounds():
    sender, receiver = (socket.socket(type=socket.SOCK_DGRAM) for _ in range(2))
    receiver.bind(("127.0.0.1", 0))
    for data in b"long", b"", b"x":
        sender.sendto(data, receiver.getsockname())
    assert receiver.recvfrom(2) == (b"lo", ("127.0.0.1", sender.getsockname()[1]))
    assert [receiver.recv(9), receiver.recv(9)] == [b"", b"x"]


@case
def first_interface_is_loopback():
    siocgifconf, siocgifflags, up_and_loopback = 0x8912, 0x8913, 0x9
    entry = ctypes.create_string_buffer(40)
    with socket.socket(type=socket.SOCK_DGRAM) as probe:
        reply = fcntl.ioctl(probe, siocgifconf, struct.pack("iP", 40, ctypes.addressof(entry)))
        assert struct.unpack("iP", reply)[0] == 40
        assert (entry.value, socket.inet_ntoa(entry.raw[20:24])) == (b"lo", "127.0.0.1")
        assert fcntl.ioctl(probe, siocgifflags, entry.raw)[16] & up_and_loopback == up_and_loopback


@case
def unix_sockets_leave_a_file():
    with socket.socket(socket.AF_UNIX) as listener, socket.socket(socket.AF_UNIX) as client:
        listener.bind("s")
        listener.listen()
        client.connect("s")
        client.send(b"x")
        assert listener.accept()[0].recv(1) == b"x"
    fails(errno.EADDRINUSE, socket.socket(socket.AF_UNIX).bind, "s")


@case
def epoll_reports_levels_edges_and_single_shots():
    for mode, expected in (0, [1, 1, 1]), (select.EPOLLET, [1, 0, 1]), (select.EPOLLONESHOT, [1, 0, 0]):
        (writer, reader), epoll = socket.socketpair(), select.epoll()
        epoll.register(reader, select.EPOLLIN | mode)
        fails(errno.EEXIST, epoll.register, reader)
        assert not epoll.poll(0)
        counts = []
        for data in b"a", b"", b"b":
            writer.send(data)
            counts.append(len(epoll.poll(0)))
        assert counts == expected, (mode, counts)
    fails(errno.EPERM, epoll.register, create("a"))


@case
def counters_and_timers_become_readable():
    counter = os.eventfd(1, os.EFD_NONBLOCK)
    os.eventfd_write(counter, 2)
    assert os.eventfd_read(counter) == 3
    fails(errno.EAGAIN, os.eventfd_read, counter)
    timer, poll, start = LIBC.timerfd_create(time.CLOCK_MONOTONIC, 0), select.poll(), time.monotonic()
    LIBC.timerfd_settime(timer, 0, struct.pack("4l", 0, 0, 0, 20_000_000), None)
    poll.register(timer, select.POLLIN)
    assert poll.poll() == [(timer, select.POLLIN)] and time.monotonic() - start >= 0.02


@case
def waits_end_no_earlier_than_asked():
    start = time.monotonic()
    time.sleep(0.01)
    assert not threading.Event().wait(0.01)
    assert time.monotonic() - start >= 0.02


@case
def children_inherit_pipes_and_report_their_exit():
    script = 'sleep 0.01 & wait; echo "$(cat) $0" | tr a-z A-Z; exit 3'
    result = subprocess.run(["/bin/sh", "-c", script, "b"], input=b"a", capture_output=True, check=False)
    assert (result.returncode, result.stdout) == (3, b"A B\n"), result
    fails(errno.ENOENT, subprocess.run, ["/no/such/program"])
    fails(errno.ECHILD, os.wait)


@case
def signals_interrupt_calls_unless_they_are_blocked():
    reader, writer = os.pipe()
    signal.signal(signal.SIGUSR1, lambda *_: os.write(writer, b"x"))
    threading.Timer(0.05, signal.pthread_kill, [threading.get_ident(), signal.SIGUSR1]).start()
    assert select.select([reader], [], [], 5)[0] or os.read(reader, 1)
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGUSR2])
    signal.raise_signal(signal.SIGUSR2)
    assert signal.sigwait([signal.SIGUSR2]) == signal.SIGUSR2


@case
def alarms_cut_sleeps_short():
    signal.signal(signal.SIGALRM, lambda *_: None)
    signal.setitimer(signal.ITIMER_REAL, 0.01, 0.01)
    left = (ctypes.c_long * 2)()
    assert LIBC.nanosleep(struct.pack("ll", 100, 0), left) == -1 and left[0] > 0
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGALRM])
    assert LIBC.ppoll(None, 0, struct.pack("ll", 10, 0), bytes(128)) == -1
    signal.alarm(0)


@case
def threads_can_be_canceled():
    thread = ctypes.c_ulong()
    LIBC.pthread_create(ctypes.byref(thread), None, LIBC.pause, None)
    time.sleep(0.01)
    assert LIBC.pthread_cancel(thread) == 0 and LIBC.pthread_join(thread, None) == 0


@case
def broken_pipes_kill():
    with subprocess.Popen(["/bin/sh", "-c", "while echo $PPID; do sleep 0.01; done"], stdout=subprocess.PIPE) as child:
        assert int(child.stdout.readline()) == os.getpid()
    assert child.returncode == -signal.SIGPIPE


@case
def bad_addresses_are_errors():
    assert LIBC.write(create("a"), 8, 1) == -1 and ctypes.get_errno() == errno.EFAULT


for check in CASES:
    os.mkdir(check.__name__)
    os.chdir(check.__name__)
    try:
        check()
    except (AssertionError, OSError):
        traceback.print_exc()
    os.chdir("..")
print("finished")
