package dev.labrys.cluster.container;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallbackTemplate;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.model.Frame;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.VolumesFrom;
import dev.labrys.cluster.host.ApiProcess;
import dev.labrys.cluster.host.Host;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A running container, in which commands run without any input.
record ContainerHost(Engine engine, String name, String id) implements Host {
  @Override
  public Process start(List<String> command) throws IOException {
    DockerClient client = engine.client();
    String task = "run a command on " + name;
    String execution =
        Engine.call(
            task,
            () ->
                client
                    .execCreateCmd(id)
                    .withCmd(command.toArray(String[]::new))
                    .withAttachStdout(true)
                    .withAttachStderr(true)
                    .exec()
                    .getId());
    Output output = new Output(() -> client.inspectExecCmd(execution).exec().getExitCodeLong());
    Engine.call(task, () -> client.execStartCmd(execution).exec(output));
    return output.process;
  }

  /// Returns a host that runs each command in a new container with the image, variables and volumes
  /// of this one, which may be stopped.
  Host twin() {
    return new Host() {
      @Override
      public String name() {
        return name;
      }

      @Override
      public Process start(List<String> command) throws IOException {
        String twin = Engine.call("copy the container of " + name, () -> createTwin(command));
        DockerClient client = engine.client();
        Output output =
            new Output(() -> {
              Integer code = client.waitContainerCmd(twin).start().awaitStatusCode();
              client.removeContainerCmd(twin).exec();
              return code;
            });
        Engine.call(
            "run a command for " + name,
            () -> {
              client.startContainerCmd(twin).exec();
              return client
                  .logContainerCmd(twin)
                  .withStdOut(true)
                  .withStdErr(true)
                  .withFollowStream(true)
                  .exec(output);
            });
        return output.process;
      }
    };
  }

  private String createTwin(List<String> command) {
    InspectContainerResponse original = engine.client().inspectContainerCmd(id).exec();
    return engine
        .client()
        .createContainerCmd(original.getImageId())
        .withEntrypoint(command)
        .withCmd(List.of())
        .withEnv(Objects.requireNonNullElse(original.getConfig().getEnv(), new String[0]))
        .withUser(Objects.requireNonNullElse(original.getConfig().getUser(), ""))
        .withLabels(original.getConfig().getLabels())
        .withHostConfig(
            HostConfig.newHostConfig().withNetworkMode("none").withVolumesFrom(new VolumesFrom(id)))
        .exec()
        .getId();
  }

  /// Passes the frames of a command to its process.
  private static final class Output extends ResultCallbackTemplate<Output, Frame> {
    private final ApiProcess process = new ApiProcess();
    private final Supplier<@Nullable Number> exitCode;

    Output(Supplier<@Nullable Number> exitCode) throws IOException {
      this.exitCode = exitCode;
    }

    @Override
    public void onNext(Frame frame) {
      try {
        process.outputSink().write(frame.getPayload());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public void onComplete() {
      try {
        process.exit(exitCode.get());
      } finally {
        process.destroy();
        super.onComplete();
      }
    }

    @Override
    public void onError(Throwable failure) {
      process.destroy();
      super.onError(failure);
    }
  }
}
