import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kafka.Kafka;
import kafka.tools.StorageTool;

/// Formats the storage of a controller or broker, if that is needed, and runs it.
public final class KafkaNode {
  private static final String CLUSTER_ID = "bGFicnlzLWthZmthLXRlcw";

  private KafkaNode() {}

  /// @param args the files that make up `server.properties`
  public static void main(String[] args) throws IOException {
    StringBuilder properties = new StringBuilder();
    for (String file : args) {
      properties.append(Files.readString(Path.of(file))).append('\n');
    }
    String file = Files.writeString(Path.of("server.properties"), properties).toString();
    String[] format = {
      "format", "--ignore-formatted", "--cluster-id", CLUSTER_ID, "--config", file
    };
    if (StorageTool.execute(format, System.out) != 0) {
      throw new IOException("could not format the storage");
    }
    System.out.println("labrys: starting Kafka");
    Kafka.main(new String[] {file});
  }
}
