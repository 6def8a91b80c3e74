/// TCP, UDP and `epoll`, over packets that may be lost.
@NullMarked
package dev.labrys.simulator.os.net;

import org.jspecify.annotations.NullMarked;
