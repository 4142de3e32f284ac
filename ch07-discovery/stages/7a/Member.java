package mylog.discovery;

import java.net.InetSocketAddress;

/// What is said about a member.
record Member(String name, InetSocketAddress address, String tag) {}
