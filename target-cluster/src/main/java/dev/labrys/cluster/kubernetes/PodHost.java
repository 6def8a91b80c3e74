package dev.labrys.cluster.kubernetes;

import dev.labrys.cluster.host.ApiProcess;
import dev.labrys.cluster.host.Host;
import io.fabric8.kubernetes.client.dsl.ExecWatch;
import java.io.IOException;
import java.util.List;

/// A container of a pod.
record PodHost(KubernetesApi api, String name, String container) implements Host {
  @Override
  public Process start(List<String> command) throws IOException {
    ApiProcess process = new ApiProcess();
    ExecWatch watch =
        KubernetesApi.call(
            "run a command in the pod " + name,
            () ->
                api.pod(name)
                    .inContainer(container)
                    .redirectingInput()
                    .writingOutput(process.outputSink())
                    .writingError(process.errorSink())
                    .exec(command.toArray(String[]::new)));
    var _ = watch.exitCode().whenComplete((code, _) -> process.exit(code));
    process.connect(watch.getInput(), watch::close);
    return process;
  }
}
