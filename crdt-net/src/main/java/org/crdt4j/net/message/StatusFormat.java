// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.message;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.message.LinkMessage.Status;
import org.crdt4j.net.reason.RejectReason;

/** The bytes of a {@link Status}, and of the parameter of {@link LinkCapability#STATUS}. */
public final class StatusFormat {

    private static final int ABSENCE = Frame.REPLICA + Long.BYTES;

    /**
     * The parameter of the capability.
     *
     * @param stage the stage of the sender
     * @param isEphemeral whether its replica has no storage
     */
    public record Announced(Status.Stage stage, boolean isEphemeral) {

        /** Returns the bytes. */
        public byte[] toBytes() {
            return new byte[] {(byte) stage.code, (byte) (isEphemeral ? 1 : 0)};
        }

        /** Reads the bytes; a later version may add more. */
        public static Announced of(byte[] bytes) throws RefusedException {
            if (bytes.length < 2) {
                throw malformed(bytes.length);
            }
            return new Announced(Status.Stage.of(bytes[0]), bytes[1] == 1);
        }
    }

    private StatusFormat() {}

    static byte[] write(Status status) {
        ByteBuffer out = ByteBuffer.allocate(1 + ABSENCE * status.absences().size());
        out.put((byte) status.stage().code);
        for (Status.Absence absence : status.absences()) {
            out.putLong(absence.member().id()).putInt(absence.member().incarnation());
            out.putLong(absence.millis());
        }
        return out.array();
    }

    static Status read(ByteBuffer in) throws RefusedException {
        int bytes = in.remaining();
        if (bytes % ABSENCE != 1 || bytes / ABSENCE > Status.LIMIT) {
            throw malformed(bytes);
        }
        Status.Stage stage = Status.Stage.of(in.get());
        List<Status.Absence> absences = new ArrayList<>();
        while (in.hasRemaining()) {
            long id = in.getLong();
            int incarnation = in.getInt();
            long millis = in.getLong();
            if (incarnation < 0 || millis < 0) {
                throw new RefusedException(RejectReason.MALFORMED, "a negative number in a status");
            }
            absences.add(new Status.Absence(new ReplicaId(id, incarnation), millis));
        }
        return new Status(stage, absences);
    }

    private static RefusedException malformed(int bytes) {
        return new RefusedException(RejectReason.MALFORMED, "a status of " + bytes + " bytes");
    }
}
