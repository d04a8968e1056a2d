#include "tests/measurements/support.hpp"

namespace lockstep::testing {

TEST_CASE("each reply of ping is one round trip, on any system") {
  for (const std::string_view text :
       {"PING db (192.0.2.7) 56(84) bytes of data.\n64 bytes from db (192.0.2.7): icmp_seq=1 ttl=60 time=1.00 ms\n"
        "64 bytes from db (192.0.2.7): icmp_seq=1 ttl=60 time=9 ms (DUP!)\nFrom 192.0.2.1 icmp_seq=2 Destination Host "
        "Unreachable\n"
        "[1700000000.123456] 64 bytes from db (192.0.2.7): icmp_seq=3 ttl=60 time=12.0 ms\n\n--- db ping statistics "
        "---\n"
        "3 packets transmitted, 2 received, 33% packet loss, time 2003ms\nrtt min/avg/max/mdev = 1.0/6.5/12.0/5.5 ms\n",
        "64 bytes from 192.0.2.7: seq=0 ttl=60 time=1.000 ms\nRequest timeout for icmp_seq 1\n"
        "16 bytes from 2001:db8::7, icmp_seq=2 hlim=60 time=12.000 ms\n",
        "64 Bytes von 192.0.2.7: icmp_seq=1 ttl=60 Zeit=1,00 ms\n64 Bytes von 192.0.2.7: icmp_seq=2 ttl=60 Zeit=12,0 "
        "ms\n",
        "\r\nPinging 192.0.2.7 with 32 bytes of data:\r\nReply from 192.0.2.7: bytes=32 time<1ms TTL=60\r\nRequest "
        "timed out.\r\n"
        "Reply from 2001:db8::7: time=12ms\r\n\r\nPing statistics for 192.0.2.7:\r\n    Minimum = 0ms, Maximum = 12ms, "
        "Average = 6ms\r\n",
        "Antwort von 192.0.2.7: Bytes=32 Zeit=1ms TTL=60\r\nAntwort von 192.0.2.7: Bytes=32 Zeit=12ms TTL=60\r\n"}) {
    CHECK(values_in(text) == Durations{1ms, 12ms});
    CHECK(values_in(text, {.wants_one_way_delays = true}) == Durations{500us, 6ms});
  }
}

TEST_CASE("output of ping that gives no delays is refused with its cause") {
  const std::string reply = "64 bytes from 192.0.2.7: icmp_seq=1 ttl=60 time=1.9 ms\n";
  CHECK_THAT(problems_in("3 packets transmitted, 0 received, 100% packet loss, time 2003ms\n"),
             ContainsSubstring("ping without any"));
  CHECK_THAT(problems_in(reply + "64 bytes from 192.0.2.7: icmp_seq=2 ttl=60 time=1.\n"),
             ContainsSubstring("in line 2"));
  CHECK_THAT(problems_in(reply, {.wanted = Measured::job_durations}), ContainsSubstring("network delays"));
}

}  // namespace lockstep::testing
