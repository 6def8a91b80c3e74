package dev.labrys.cluster;

import dev.labrys.cluster.config.InvalidInputException;
import java.util.List;
import java.util.Optional;

/// What a user's Java code adds to a real cluster.
///
/// @param client replaces the system's own client
public record UserExtensions(Optional<ClientFactory> client, List<NodeFault> faults) {
  public static final UserExtensions NONE = new UserExtensions(Optional.empty(), List.of());

  public UserExtensions {
    faults = List.copyOf(faults);
  }

  /// Returns the faults as commands of a runbook.
  ///
  /// @throws InvalidInputException if the name or an effect of one is invalid
  public List<Runbook.Command> commands() {
    return faults.stream().map(UserExtensions::command).toList();
  }

  private static Runbook.Command command(NodeFault fault) {
    if (!Runbook.Declaration.EFFECTS.containsAll(fault.effects())) {
      throw new InvalidInputException(
          "the fault %s may declare only these effects: %s"
              .formatted(fault.name(), Runbook.Declaration.EFFECTS));
    }
    return new Runbook.Command(
        new Runbook.Declaration(fault.name(), fault.effects(), Optional.empty()),
        _ -> {},
        Optional.empty(),
        Optional.of(fault));
  }
}
