// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import static org.junit.jupiter.api.Assumptions.abort;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Documents of the real Yjs in a Node.js process. Yjs is installed with npm, once for each clean build. */
public final class RealYjs implements AutoCloseable {

    private static final Path SOURCES = Path.of("src", "test", "js");
    private static final Path PLACE = Path.of("target", "js");

    /* Indicates that npm has failed, so that the other tests of this build do not wait for it again. A later build tries again. */
    private static final Path FAILED = PLACE.resolve("failed");
    private static final Duration NOT_AGAIN = Duration.ofMinutes(10);

    private static final List<String> INSTALL = List.of("npm", "ci", "--prefer-offline", "--no-audit", "--no-fund");

    private final Process process;
    private final DataOutputStream out;
    private final DataInputStream in;

    private RealYjs(Process process) {
        this.process = process;
        out = new DataOutputStream(new BufferedOutputStream(process.getOutputStream()));
        in = new DataInputStream(new BufferedInputStream(process.getInputStream()));
    }

    /** Starts Node.js, or skips the test with a message about what is missing. */
    public static RealYjs start() throws IOException, InterruptedException {
        return new RealYjs(start("peer.js", ProcessBuilder.Redirect.PIPE));
    }

    /** Runs one of the scripts. */
    static Process start(String script, ProcessBuilder.Redirect output) throws IOException, InterruptedException {
        if (!succeeds(List.of("node", "--version"), Path.of("."), ProcessBuilder.Redirect.DISCARD)) {
            abort("There is no node here: Yjs itself was NOT tested against.");
        }
        install();
        return new ProcessBuilder("node", script)
                .directory(PLACE.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .redirectOutput(output)
                .start();
    }

    /* Test classes run in several processes. */
    private static void install() throws IOException, InterruptedException {
        Files.createDirectories(PLACE);
        try (FileChannel file =
                        FileChannel.open(PLACE.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock lock = file.lock()) {
            assert lock.isValid();
            installAlone();
        }
    }

    private static void installAlone() throws IOException, InterruptedException {
        boolean isCurrent = Files.exists(PLACE.resolve("installed.json"))
                && Files.mismatch(SOURCES.resolve("package-lock.json"), PLACE.resolve("installed.json")) < 0;
        try (Stream<Path> scripts = Files.list(SOURCES)) {
            for (Path script : scripts.toList()) {
                Files.copy(script, PLACE.resolve(script.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        if (!isCurrent) {
            if (Files.exists(FAILED)
                    && Files.getLastModifiedTime(FAILED)
                            .toInstant()
                            .plus(NOT_AGAIN)
                            .isAfter(Instant.now())) {
                abort("npm has just failed to install Yjs: it was NOT tested against.\n" + Files.readString(FAILED));
            }
            Path log = Files.writeString(PLACE.resolve("npm.log"), "");
            if (!succeeds(INSTALL, PLACE, ProcessBuilder.Redirect.to(log.toFile()))) {
                Files.writeString(FAILED, Files.readString(log));
                abort("npm cannot install Yjs here: it was NOT tested against.\n" + Files.readString(FAILED));
            }
            Files.copy(
                    SOURCES.resolve("package-lock.json"),
                    PLACE.resolve("installed.json"),
                    StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private static boolean succeeds(List<String> command, Path directory, ProcessBuilder.Redirect output)
            throws InterruptedException {
        try {
            Process started = new ProcessBuilder(command)
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output)
                    .start();
            if (!started.waitFor(3, TimeUnit.MINUTES)) {
                started.destroyForcibly();
                return false;
            }
            return started.exitValue() == 0;
        } catch (IOException missing) {
            return false;
        }
    }

    private byte[] ask(char command, int document, byte[] data) {
        try {
            out.writeInt(data.length + 2);
            out.writeByte(command);
            out.writeByte(document);
            out.write(data);
            out.flush();
            int length = in.readInt();
            boolean failed = in.readByte() != 0;
            byte[] answer = in.readNBytes(length - 1);
            if (failed) {
                throw new AssertionError(new String(answer, StandardCharsets.UTF_8));
            }
            return answer;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A document of the real Yjs. */
    public final class Doc {
        private final int number;

        public Doc(int number, long client, boolean isCollecting) {
            this.number = number;
            ByteBuffer data = ByteBuffer.allocate(9);
            ask(
                    'N',
                    number,
                    data.put((byte) (isCollecting ? 1 : 0)).putLong(client).array());
        }

        /** Makes random edits; returns their update in both versions, or nothing if nothing has changed. */
        public List<byte[]> edit(int seed) {
            ByteBuffer both = ByteBuffer.wrap(
                    ask('E', number, ByteBuffer.allocate(4).putInt(seed).array()));
            if (!both.hasRemaining()) {
                return List.of();
            }
            byte[] first = new byte[both.getInt()];
            both.get(first);
            byte[] second = new byte[both.remaining()];
            both.get(second);
            return List.of(first, second);
        }

        void apply(byte[] update, int version) {
            ask(version == 1 ? '1' : '2', number, update);
        }

        byte[] stateVector() {
            return ask('V', number, new byte[0]);
        }

        byte[] updateSince(byte[] vector, int version) {
            return ask(version == 1 ? 'S' : 'T', number, vector);
        }

        byte[] snapshot(int version) {
            return ask('K', number, new byte[] {(byte) version});
        }

        public String describe() {
            return new String(ask('D', number, new byte[0]), StandardCharsets.UTF_8);
        }

        /** Returns all positions in the text "t", before and after each element. */
        List<String> positions() {
            return List.of(new String(ask('R', number, new byte[0]), StandardCharsets.UTF_8).split("\n"));
        }

        /** Returns the current indexes of positions. */
        String indexes(List<String> positions) {
            return new String(
                    ask('X', number, String.join("\n", positions).getBytes(StandardCharsets.UTF_8)),
                    StandardCharsets.UTF_8);
        }

        /** Connects it to a server, like y-websocket. */
        public void connect(String user) {
            ask('O', number, new byte[0]);
            ask('U', number, user.getBytes(StandardCharsets.UTF_8));
        }

        /** Passes it a message of the server, or an empty one; returns the messages that it sends. */
        public List<byte[]> talk(byte[] message) {
            ByteBuffer all = ByteBuffer.wrap(ask('M', number, message));
            List<byte[]> answers = new ArrayList<>();
            while (all.hasRemaining()) {
                byte[] answer = new byte[all.getInt()];
                all.get(answer);
                answers.add(answer);
            }
            return answers;
        }

        /** Returns the users that it sees. */
        public String users() {
            return new String(ask('P', number, new byte[0]), StandardCharsets.UTF_8);
        }

        boolean isWaiting() {
            return ask('W', number, new byte[0])[0] != 0;
        }
    }

    @Override
    public void close() throws IOException {
        out.close();
        process.destroy();
    }
}
