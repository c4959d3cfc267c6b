// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Delta;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.error.CrdtException;
import org.crdt4j.error.DuplicateReplicaException;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.house.Scale;
import org.crdt4j.op.OperationObject;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Ten thousand damaged messages for each type. Each is refused with a reason, or it is a valid message by accident, and an object that
 * joins it stays consistent. To replay a failure, decode the bytes that the test prints.
 */
final class MutatedMessagesTest {

    private static final long SEED = 20_260_101;
    private static final int MUTATIONS = Scale.of(500, 5_000);
    private static final Codec CODEC = TypeCase.codec();

    static List<TypeCase<?, ?>> types() {
        return TypeCase.all();
    }

    @ParameterizedTest
    @MethodSource("types")
    void damage_isRefusedOrHarmless(TypeCase<?, ?> type) throws Exception {
        /* Measures the allocation of a refusal, including its stack trace, which is deep below a test framework. */
        FutureTask<Void> trial = new FutureTask<>(new Trial<>(type)::run, null);
        new Thread(trial).start();
        trial.get();
    }

    private static final class Trial<T extends Crdt<D, ?>, D extends Delta<D>> {

        private final TypeCase<T, D> type;
        private final Random random = new Random(SEED);
        private final List<byte[]> messages = new ArrayList<>();
        private final List<D> states = new ArrayList<>();
        private D state;
        private byte[] stateBytes;
        private T live;
        private int refused;
        private int harmless;
        private int repeats;

        Trial(TypeCase<T, D> type) {
            this.type = type;
            for (int index = 0; index < 20; index++) {
                TypeCase.History<T, D> history = type.history(random, 8);
                history.deltas()
                        .forEach(delta -> messages.add(CODEC.encode(type.type().format(), delta)));
                history.objects()
                        .forEach(object -> messages.add(CODEC.encode(type.type().format(), object.state())));
                messages.add(CODEC.encode(type.type(), history.objects().get(0).state()));
                states.add(history.objects().get(1).state());
            }
            startAfresh();
        }

        /* histories use the same identities, so the same dots occur with different contents, as if replicas were duplicated */
        private void startAfresh() {
            state = states.get(random.nextInt(states.size()));
            stateBytes = CODEC.encode(type.type(), state);
            live = type.create(3);
            live.join(state);
        }

        void run() {
            for (int index = 0; index < MUTATIONS; index++) {
                byte[] message = Mutation.of(messages, random);
                try {
                    tryOne(message, index % 8 == 0);
                } catch (RuntimeException | Error failure) {
                    throw new AssertionError(
                            type + ", message " + index + ": " + HexFormat.of().formatHex(message), failure);
                }
            }
            assertArrayEquals(stateBytes, CODEC.encode(type.type(), live.state()));
            /* Loading classes causes a few repetitions, however small the number of mutations is. */
            assertTrue(repeats < Math.max(15, MUTATIONS / 100), () -> "measured twice: " + repeats);
            assertTrue(refused > MUTATIONS / 3, () -> "refused only " + refused);
            assertTrue(harmless > MUTATIONS / 100, () -> "accepted only " + harmless);
        }

        private void tryOne(byte[] message, boolean named) {
            long before = Allocation.soFar();
            CrdtException refusal = null;
            D decoded = null;
            try {
                decoded = decode(message, named);
            } catch (CrdtException refused) {
                refusal = refused;
            }
            checkAllocation(Allocation.soFar() - before, message, named);
            if (refusal != null) {
                refused++;
                checkRefusal(refusal);
            } else {
                harmless++;
                checkJoin(decoded);
                startAfresh();
            }
        }

        private D decode(byte[] message, boolean named) {
            return named
                    ? CODEC.decode(type.type(), message)
                    : CODEC.decode(type.type().format(), message);
        }

        private void checkAllocation(long allocated, byte[] message, boolean named) {
            long most = 20_000 + 200L * message.length;
            if (allocated > most) {
                Runnable decoding = () -> {
                    try {
                        decode(message, named);
                    } catch (CrdtException known) {
                        repeats++;
                    }
                };
                Allocation.assertAtMost(most, decoding, type);
            }
        }

        private void checkRefusal(CrdtException refusal) {
            assertTrue(
                    refusal instanceof CorruptDataException
                            || refusal instanceof LimitExceededException
                            || refusal instanceof IncompatibleTypeException,
                    refusal::toString);
            /* the general exception handler is only meant for code of applications */
            assertTrue(
                    !refusal.getMessage().startsWith("no valid message: java."), () -> "fell into the net: " + refusal);
            if (refused % 100 == 0) {
                assertArrayEquals(stateBytes, CODEC.encode(type.type(), live.state()));
            }
        }

        private void checkJoin(D decoded) {
            try {
                live.join(decoded);
            } catch (DuplicateReplicaException | LimitExceededException refusal) {
                /* only operations can contradict existing ones, or be too far ahead of them */
                assertTrue(live instanceof OperationObject<?, ?, ?, ?>, refusal::toString);
                live.checkInvariants();
                return;
            }
            live.checkInvariants();
            D joined = live.state();
            live.join(decoded);
            assertEquals(joined, live.state());
            byte[] encoded = CODEC.encode(type.type(), joined);
            /* compares the bytes, since damage may turn a value into an array, which equals only itself */
            assertArrayEquals(encoded, CODEC.encode(type.type(), CODEC.decode(type.type(), encoded)));
            live.deltaSince(VersionVector.empty());
            live.compact(VersionVector.empty());
            live.checkInvariants();
        }
    }
}
