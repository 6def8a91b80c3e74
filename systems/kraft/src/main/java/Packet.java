import java.nio.ByteBuffer;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.protocol.Writable;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.UnalignedMemoryRecords;

/// A request or response in Kafka's wire format, after a header that identifies its call.
record Packet(long callId, boolean isRequest, ApiMessage body) {
  private static final int HEADER_BYTES = Long.BYTES + Byte.BYTES + Short.BYTES;

  static Packet decode(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    long callId = in.getLong();
    boolean isRequest = in.get() == 1;
    ApiMessageType type = ApiMessageType.fromApiKey(in.getShort());
    ApiMessage body = isRequest ? type.newRequest() : type.newResponse();
    body.read(new ByteBufferAccessor(in), body.highestSupportedVersion());
    return new Packet(callId, isRequest, body);
  }

  byte[] encode() {
    short version = body.highestSupportedVersion();
    ObjectSerializationCache cache = new ObjectSerializationCache();
    ByteBuffer buffer = ByteBuffer.allocate(HEADER_BYTES + body.size(cache, version));
    buffer.putLong(callId).put((byte) (isRequest ? 1 : 0)).putShort(body.apiKey());
    Writable out =
        new ByteBufferAccessor(buffer) {
          @Override
          public void writeRecords(BaseRecords records) {
            if (records instanceof UnalignedMemoryRecords chunk) {
              writeByteBuffer(chunk.buffer());
            } else {
              super.writeRecords(records);
            }
          }
        };
    body.write(out, cache, version);
    return buffer.array();
  }
}
