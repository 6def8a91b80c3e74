package dev.labrys.nemesis.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.labrys.cluster.Capability;
import dev.labrys.cluster.NodeId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class FaultTest {
  private static final List<String> TEXTS =
      List.of(
          "isolate:target=leader,direction=both",
          "isolate:target=n1+n3,direction=inbound",
          "isolate:target=minority,direction=outbound",
          "isolate:target=leader*3/n1+n2/one*2,direction=both",
          "split:layout=halves",
          "split:layout=bridge",
          "split:layout=majorities-ring",
          "split:layout=chain",
          "split:layout=star",
          "cut:links=n1<>n2+n3>n1",
          "disconnect:target=leader",
          "cut-clients:target=followers",
          "kill:target=majority-with-leader",
          "delay-clients:target=all,delay=0s..2s",
          "crash:target=all,after=vote,how=power-loss,chance=30%",
          "crash:target=one,after=write,how=kill,chance=100%",
          "snapshot:target=leader",
          "stop:target=followers",
          "pause:target=n10",
          "stall-timers:target=leader",
          "stall-sleep:target=leader",
          "crash-point:target=all,number=7,how=power-loss",
          "timer-drift:target=minority,rate=-20%",
          "timer-drift:target=one,rate=5%",
          "flap:links=leader<>follower1,period=3s",
          "latency:target=all,delay=200ms,jitter=1500us,direction=inbound",
          "bandwidth:target=n3,rate=20mbit,direction=inbound",
          "bandwidth:links=n1>n2,rate=1500kbit",
          "latency:links=n1>n2+n3<>n4,delay=200ms,jitter=0s",
          "lose-packets:links=n1>n2,drop=20%",
          "unreliable:target=all,drop=10%,duplicate=0%,reorder=0.5%,delay=0s..26ms,direction=outbound",
          "lose-packets:target=all,drop=20%,direction=both",
          "lose-packets:target=n2,drop=0.0001%,direction=both",
          "clock-jump:target=one,offset=-2s",
          "clock-drift:target=one,rate=-0.5%",
          "clock-strobe:target=one,offset=5s,period=400ms",
          "power-loss:target=majority",
          "disk-full:target=one",
          "disk-stall:target=leader",
          "disk-read-only:target=one",
          "disk-error:target=minority",
          "disk-slow:target=all,delay=200ms",
          "corrupt:target=one,file=log,how=bit-flip",
          "corrupt:target=one,file=vote,how=truncate",
          "wipe:target=minority",
          "delete-pod:target=leader",
          "roll-back:target=n1",
          "transfer:target=one",
          "remove:target=minority",
          "retire:target=leader",
          "demote:target=leader",
          "campaign:target=one",
          "command:target=leader,name=failpoint.beforeCommit",
          "upgrade:target=all",
          "downgrade:target=n2",
          "adversary:target=all,tactic=held-votes,election-timeout=1s,chance=50%");

  @Test
  void roundTripsEveryFault() {
    assertThat(TEXTS).allSatisfy(text -> assertThat(Fault.parse(text)).hasToString(text));
    assertThat(TEXTS).extracting(text -> Fault.parse(text).kind()).contains(FaultKind.values());
  }

  @Test
  void buildsTheSameFaultsAsTheParser() {
    Fault built =
        FaultKind.LATENCY.on(Target.Role.LEADER).with(FaultOption.DELAY, Duration.ofSeconds(1));
    Fault parsed = Fault.parse("latency:delay=1000ms,target=leader");

    assertThat(built).isEqualTo(parsed).hasSameHashCodeAs(parsed);
    assertThat(parsed.get(FaultOption.JITTER)).hasMillis(10);
    assertThat(built.with(FaultOption.JITTER, Duration.ZERO)).isNotEqualTo(parsed);
  }

  @Test
  void validatesOptionsThatAreSetInCode() {
    Fault latency = FaultKind.LATENCY.on(Target.Role.ALL);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> latency.with(FaultOption.DELAY, Duration.ZERO))
        .withMessage("latency: delay=0s: expected a positive duration");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> latency.with(FaultOption.DROP, Percentage.of(1)))
        .withMessageStartingWith("latency has no option drop");
  }

  @Test
  void omittedOptionsTakeTheirDefaults() {
    assertThat(Fault.parse("isolate:target=leader"))
        .hasToString("isolate:target=leader,direction=both");
    assertThat(Fault.parse("latency:target=all,delay=1s"))
        .hasToString("latency:target=all,delay=1s,jitter=10ms,direction=outbound");
  }

  @Test
  void acceptsAnyOptionOrderAndSortsNodes() {
    assertThat(Fault.parse("isolate:direction=both,target=n10+n2+n2"))
        .hasToString("isolate:target=n2+n10,direction=both");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "drop=101%,duplicate=0%,reorder=0%,delay=0s..1s",
        "drop=-1%,duplicate=0%,reorder=0%,delay=0s..1s",
        "drop=1%,duplicate=0%,reorder=0%,delay=2s..1s",
        "drop=1%,duplicate=0%,reorder=0%,delay=-1s..1s"
      })
  void requiresProbabilitiesInRange(String options) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Fault.parse("unreliable:target=all," + options));
  }

  @ParameterizedTest
  @ValueSource(strings = {"etcd1", "etcd-0+etcd-2", "db"})
  void acceptsCustomNodeNames(String nodes) {
    Fault fault = Fault.parse("kill:target=" + nodes);

    assertThat(fault.nodes()).extracting(NodeId::name).containsExactly(nodes.split("\\+"));
  }

  @Test
  void declaresRequiredCapabilities() {
    assertThat(Fault.parse("kill:target=one").needs()).containsExactly(Capability.KILL);
    assertThat(Fault.parse("pause:target=one").needs()).containsExactly(Capability.PAUSE);
    assertThat(TEXTS)
        .flatExtracting(text -> Fault.parse(text).needs())
        .contains(Capability.values());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "explode                              | \"explode\" is not a fault; faults are isolate,",
        "kill                                 | kill: the option target is missing",
        "kill:                                | kill: the option target is missing",
        "kill:target                          | expected option=value, not \"target\"",
        "kill:target=n1,                      | expected option=value, not \"\"",
        "kill:target=one,target=two           | the option target is given twice",
        "kill:target=one,soon=yes             | kill has no option soon; it has target",
        "kill:target=n1+                      | expected nodes such as n1+n3, or one of one, minor",
        "kill:target=Leader                   | kill: target=Leader: expected nodes such as n1+n3",
        "kill:target=n1/                      | expected nodes",
        "kill:target=n1*2                     | expected nodes",
        "kill:target=n1*0/n2                  | a weight must be from 1 to 1000 and apply to a role"
            + " or to nodes, but got 0",
        "kill:target=n1*1001/n2               | a weight must be from 1 to 1000 and apply to a role"
            + " or to nodes, but got 1001",
        "kill:target=n1*x/n2                  | expected a weight",
        "split:layout=square                  | layout=square: expected one of halves, bridge,",
        "latency:target=one,delay=5           | delay=5: expected a duration",
        "latency:target=one,delay=0s          | delay=0s: expected a positive duration",
        "lose-packets:target=one,drop=101%   | drop=101%: packet loss must be between",
        "clock-jump:target=one,offset=99999999h | is longer than 292 years",
        "cut                                  | the option links is missing",
        "isolate:links=n1>n2,target=n1        | isolate has no option links; it has target, dir",
        "latency:links=n1>n2,direction=both   | latency has no option direction; it has links,",
        "cut:links=n1                         | expected links such as n1<>n2",
        "cut:links=n1>n1                      | n1 has no link to itself",
        "clock-jump:target=one,offset=9999999999999999999ns | is longer than 292 years"
      })
  void explainsInvalidFaults(String text, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Fault.parse(text))
        .withMessageContaining(message);
  }
}
