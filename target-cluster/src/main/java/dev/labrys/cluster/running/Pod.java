package dev.labrys.cluster.running;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.ShellWords;
import dev.labrys.cluster.running.ClusterFile.ShellCommand;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A pod name of a StatefulSet, followed across restarts and replacements.
///
/// Faults are injected from an ephemeral helper container. It does not target the system's
/// container, so it survives a kill, and so do the [timers][UndoTimer] in it.
final class Pod {
  /// The kubelet delays the restart of a container by up to five minutes.
  static final Duration RESTART_TIMEOUT = Duration.ofMinutes(6);

  private static final Duration HELPER_TIMEOUT = Duration.ofSeconds(50);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
  private static final Set<String> STARTING = Set.of("", "ContainerCreating", "PodInitializing");
  private static final String AS_ROOT = "\"runAsUser\": 0, \"runAsNonRoot\": false";

  /// The script of the helper container. It exits after an hour without commands, unless a timer
  /// exists.
  private static final String HELPER_SCRIPT =
      """
      trap exit TERM; touch /tmp/labrys-used
      while find /tmp/labrys-used -mmin -60 | grep -q . || ls /tmp | grep -q labrys-undo; do
        sleep 60 & wait
      done\
      """;

  private static final String REQUIRE_PROCESSES =
      "[ -n \"$pids\" ] || { echo 'no process of the container is visible'; exit 1; }\n";

  /// Sends a signal, and waits until no process is in one of the given states.
  private static final String SIGNAL =
      """
      kill -%1$s $pids 2>/dev/null
      for attempt in $(seq 50); do
        for pid in $pids; do cat /proc/$pid/status; done 2>/dev/null | grep -q '^State:.%2$s' || exit 0
        sleep 0.1
      done
      echo 'SIG%1$s had no effect'; exit 1\
      """;

  private final StatefulSet set;
  private final String name;
  private final int port;
  private final Address client;
  private final Object stateLock = new Object();
  private long stateNanos = System.nanoTime();
  private volatile PodState state;
  private volatile boolean isClosing;

  Pod(String name, PodState state, Address client) throws IOException {
    this.set = state.set();
    this.name = name;
    this.port = state.clientPort();
    this.client = client;
    this.state = state;
  }

  /// Returns the client port in the pod.
  int port() {
    return port;
  }

  PodState state() {
    return state;
  }

  /// Takes the state of this pod from the output of `kubectl get`, unless a later request was
  /// faster.
  void update(List<KubernetesObject> pods, long requestNanos) {
    synchronized (stateLock) {
      if (requestNanos - stateNanos > 0) {
        state = PodState.find(set, name, pods);
        stateNanos = requestNanos;
      }
    }
  }

  PodState refresh() throws IOException {
    long now = System.nanoTime();
    update(KubernetesObject.parse(set.get("pods", List.of(name))), now);
    return state;
  }

  /// Returns the current addresses, and the helper's shell if it is running.
  ClusterFile.Host host() {
    PodState pod = state();
    List<String> shell =
        pod.helperState(pod.helper()).has("running") ? exec(name, pod.helper()).words() : List.of();
    return new ClusterFile.Host(client, pod.ip(), shell, Map.of());
  }

  /// Returns whether `shell` leads to a helper that still exists.
  boolean isCurrent(Shell shell) {
    return shell.words().equals(host().shell()) || shell.equals(exec(hostHelper(), "helper"));
  }

  /// Returns the shell of the `hostPID` helper, if it is running.
  Optional<Shell> runningHostShell() throws IOException {
    return set.useHostPid() && hostHelperState().has("running")
        ? Optional.of(exec(hostHelper(), "helper"))
        : Optional.empty();
  }

  private Shell exec(String pod, String container) {
    String script = "touch /tmp/labrys-used; exec sh -c \"$0\"";
    return new Shell(set.kubectl("exec", pod, "-c", container, "--", "sh", "-c", script));
  }

  /// Returns a shell in the pod's network namespace, and adds the helper container if necessary.
  synchronized Shell shell() throws IOException {
    PodState pod = state();
    String helper = pod.helper();
    if (!pod.helperState(helper).has("running")) {
      if (!refresh().json().at("spec", "ephemeralContainers").named(helper).has()) {
        String debug =
            set.command(
                "debug",
                name,
                "--container=" + helper,
                "--image=" + set.image(),
                "--image-pull-policy=IfNotPresent",
                "--profile=netadmin",
                "--custom=/dev/stdin",
                "--",
                "sh",
                "-c",
                HELPER_SCRIPT);
        create("{\"securityContext\": {%s}}".formatted(AS_ROOT), debug);
      }
      awaitHelper(() -> isStarted(refresh().helperState(helper)));
    }
    return exec(name, helper);
  }

  private String hostHelper() {
    return PodState.HELPER_PREFIX + state().uid();
  }

  private KubernetesObject hostHelperState() throws IOException {
    return KubernetesObject.parse(set.get("pods", List.of(hostHelper()))).stream()
        .map(pod -> pod.at("status", "containerStatuses").named("helper").at("state"))
        .findAny()
        .orElse(KubernetesObject.MISSING);
  }

  /// Returns a shell from which the system's processes can be signaled.
  private synchronized Shell signalShell() throws IOException {
    if (state().sharesProcesses()) {
      return shell();
    }
    if (!set.useHostPid()) {
      throw new IOException(
          "signals need 'shareProcessNamespace: true' in the pod template, or a hostPID pod"
              + " (add 'host-pid: yes' to 'kubernetes')");
    }
    KubernetesObject helper = hostHelperState();
    if (helper.has("terminated")) {
      Shell.LOCAL.run(set.command("delete", "pod", hostHelper()));
    }
    if (!helper.has() || helper.has("terminated")) {
      // The owner reference makes Kubernetes delete the helper together with the pod.
      create(
          """
          ---
          {apiVersion: v1, kind: Pod,
           metadata: {name: %s, ownerReferences: [{apiVersion: v1, kind: Pod, name: %s, uid: "%s"}]},
           spec: {nodeName: "%s", hostPID: true, restartPolicy: Never, tolerations: [{operator: Exists}],
             automountServiceAccountToken: false, containers: [{name: helper, image: "%s",
             imagePullPolicy: IfNotPresent, securityContext: {%s}, command: [sh, -c, "%s"]}]}}
          """
              .formatted(
                  hostHelper(),
                  name,
                  state().uid(),
                  state().json().text("spec", "nodeName"),
                  set.image(),
                  AS_ROOT,
                  HELPER_SCRIPT.replace("\n", "\\n")),
          set.command("create", "--validate=false", "-f", "-"));
    }
    if (!helper.has("running")) {
      awaitHelper(() -> isStarted(hostHelperState()));
    }
    return exec(hostHelper(), "helper");
  }

  private static void create(String input, String command) throws IOException {
    try {
      Shell.LOCAL.run("printf %%s %s | %s".formatted(ShellWords.quote(input), command));
    } catch (IOException e) {
      throw new IOException("cannot create the helper container: " + Shell.reason(e), e);
    }
  }

  private boolean isStarted(KubernetesObject helper) throws IOException {
    String reason = helper.text("waiting", "reason") + helper.text("terminated", "reason");
    if (!STARTING.contains(reason)) {
      throw new IOException(
          "the helper image %s does not start (%s): set 'image' to one with sh, nft and nc"
              .formatted(set.image(), reason));
    }
    return helper.has("running");
  }

  private void awaitHelper(Await.Condition<IOException> isStarted) throws IOException {
    poll(HELPER_TIMEOUT, "the helper image %s has not started".formatted(set.image()), isStarted);
  }

  /// Returns why the system's processes cannot be signaled; empty if they can.
  Optional<String> signalProblem() {
    try {
      signalShell().run(findProcesses() + REQUIRE_PROCESSES + "kill -0 $pids");
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(Shell.reason(e));
    }
  }

  /// Lists the established TCP connections; empty if they are unknown.
  String connections() {
    try {
      List<String> shell = host().shell();
      return shell.isEmpty()
          ? ""
          : new Shell(shell).run("netstat -tn | grep ESTABLISHED | sed s/::ffff://g");
    } catch (IOException e) {
      return "";
    }
  }

  /// Returns a script that finds the processes of the current container by their cgroup.
  private String findProcesses() {
    String id = state().containerId();
    // An empty pattern would match the processes of every container.
    return id.isEmpty()
        ? "pids=\n"
        : "pids=$(grep -slE '([/:]|containerd-|docker-|crio-)%s' /proc/[0-9]*/cgroup | cut -d/ -f3)\n"
            .formatted(id);
  }

  /// Returns a command for the current container. It fails unless the signal takes effect.
  Optional<ShellCommand> command(NodeCommand command) throws IOException {
    Optional<String> script =
        switch (command) {
          case KILL -> Optional.of(REQUIRE_PROCESSES + SIGNAL.formatted("KILL", "[^ZX]"));
          case PAUSE -> Optional.of(REQUIRE_PROCESSES + SIGNAL.formatted("STOP", "[^TZX]"));
          case RESUME -> Optional.of(SIGNAL.formatted("CONT", "T"));
          case START, STOP, LOG -> Optional.empty();
        };
    return script.isEmpty()
        ? Optional.empty()
        : Optional.of(new ShellCommand(signalShell(), findProcesses() + script.get()));
  }

  /// Waits until Kubernetes has started a container other than `killed`, or `killed` is empty and a
  /// container is running. The new container may already have crashed, which is the system's fault.
  ///
  /// @return `false` if [#stopWaiting] was called
  boolean awaitRestart(String killed) throws IOException {
    poll(
        RESTART_TIMEOUT,
        "Kubernetes has not restarted " + name,
        () -> isClosing || isRestarted(killed));
    return !isClosing;
  }

  private boolean isRestarted(String killed) {
    try {
      String id = refresh().containerId();
      return killed.isEmpty() ? state.isRunning() : !id.isEmpty() && !id.equals(killed);
    } catch (IOException e) {
      // The API server may be briefly unavailable.
      return false;
    }
  }

  void stopWaiting() {
    isClosing = true;
  }

  private static void poll(Duration timeout, String failure, Await.Condition<IOException> condition)
      throws IOException {
    long start = System.nanoTime();
    while (!condition.isMet()) {
      if (System.nanoTime() - start > timeout.toNanos()) {
        throw new IOException("%s after %d s".formatted(failure, timeout.toSeconds()));
      }
      // Each attempt starts kubectl, so the interval of Await.until would be too short.
      if (!Await.sleep(POLL_INTERVAL)) {
        throw new InterruptedIOException("interrupted");
      }
    }
  }
}
