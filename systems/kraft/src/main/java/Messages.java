import dev.labrys.sdk.node.Summary;
import dev.labrys.sdk.node.Summary.Kind;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchSnapshotResponseData;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.message.VoteResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/// Translates KRaft's messages into those of the Raft paper. Followers pull: a Fetch response is
/// the leader's AppendEntries, and the next Fetch request is the acknowledgment.
final class Messages {
  private Messages() {}

  static Summary summarizeRequest(ApiMessage request) {
    return switch (request) {
      case VoteRequestData data -> {
        VoteRequestData.PartitionData vote = data.topics().getFirst().partitions().getFirst();
        // A pre-vote has the sender's epoch, not that of the election.
        yield new Summary(
            vote.preVote() ? Kind.PREVOTE_REQUEST : Kind.VOTE_REQUEST,
            vote.replicaEpoch() + (vote.preVote() ? 1 : 0),
            vote.lastOffset(),
            vote.lastOffsetEpoch(),
            false);
      }
      case FetchRequestData data -> {
        FetchRequestData.FetchPartition fetch = partition(data);
        // Only the leader knows whether the logs match, unless the last entry is from its epoch.
        int epoch = fetch.currentLeaderEpoch();
        yield epoch > 0 && fetch.lastFetchedEpoch() == epoch
            ? new Summary(Kind.APPEND_RESPONSE, epoch, fetch.fetchOffset(), 0, true)
            : Summary.NONE;
      }
      default -> Summary.NONE;
    };
  }

  static Summary summarizeResponse(ApiMessage request, ApiMessage response) {
    return switch (response) {
      case VoteResponseData data when !data.topics().isEmpty() -> {
        VoteResponseData.PartitionData vote = data.topics().getFirst().partitions().getFirst();
        Summary election = summarizeRequest(request);
        yield new Summary(
            election.kind() == Kind.VOTE_REQUEST ? Kind.VOTE_RESPONSE : Kind.PREVOTE_RESPONSE,
            vote.voteGranted() ? election.term() : vote.leaderEpoch(),
            0,
            0,
            vote.voteGranted());
      }
      case FetchResponseData data when !data.responses().isEmpty() && isAppend(partition(data)) -> {
        FetchRequestData.FetchPartition fetch = partition((FetchRequestData) request);
        yield new Summary(
            Kind.APPEND_REQUEST,
            partition(data).currentLeader().leaderEpoch(),
            fetch.fetchOffset(),
            fetch.lastFetchedEpoch(),
            false);
      }
      case FetchSnapshotResponseData data when !data.topics().isEmpty() -> {
        FetchSnapshotResponseData.PartitionSnapshot chunk =
            data.topics().getFirst().partitions().getFirst();
        yield chunk.errorCode() == Errors.NONE.code()
            ? new Summary(
                Kind.SNAPSHOT_REQUEST,
                chunk.currentLeader().leaderEpoch(),
                chunk.snapshotId().endOffset(),
                chunk.snapshotId().epoch(),
                false)
            : Summary.NONE;
      }
      default -> Summary.NONE;
    };
  }

  private static boolean isAppend(FetchResponseData.PartitionData fetch) {
    return fetch.errorCode() == Errors.NONE.code()
        && fetch.divergingEpoch().epoch() < 0
        && fetch.snapshotId().epoch() < 0;
  }

  /// Returns the text that reports show for a message.
  static String describe(ApiMessage message) {
    return switch (message) {
      case FetchRequestData data -> {
        FetchRequestData.FetchPartition fetch = partition(data);
        yield "FetchRequest epoch=" + fetch.currentLeaderEpoch() + " offset=" + fetch.fetchOffset();
      }
      case FetchResponseData data when !data.responses().isEmpty() -> {
        FetchResponseData.PartitionData fetch = partition(data);
        yield String.join(
            " ",
            "FetchResponse error=" + Errors.forCode(fetch.errorCode()),
            "leader=" + fetch.currentLeader().leaderId(),
            "highWatermark=" + fetch.highWatermark(),
            "diverging=" + fetch.divergingEpoch().endOffset(),
            "snapshot=" + fetch.snapshotId().endOffset());
      }
      default -> message.getClass().getSimpleName().replace("Data", "");
    };
  }

  private static FetchRequestData.FetchPartition partition(FetchRequestData request) {
    return request.topics().getFirst().partitions().getFirst();
  }

  private static FetchResponseData.PartitionData partition(FetchResponseData response) {
    return response.responses().getFirst().partitions().getFirst();
  }
}
