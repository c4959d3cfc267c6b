// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.YAMLException;

/** A start that fails shows the secret neither in Spring's report, nor in the debug log, nor in the stack trace that a test prints. */
@Tag("long")
final class HiddenSecretsTest {

    private static final String SECRET = "kq7vx2mw9zr4tb8nh3jd6fs5lc1pg0ya";
    private static final String SECRETS = "crdt4j.node.secrets";

    @TempDir
    Path folder;

    private record Failure(String log, RuntimeException thrown) {

        void assertLogHides(String reason) {
            assertTrue(log.contains("APPLICATION FAILED TO START") && log.contains(reason), log);
            assertHidden(log);
        }

        void assertHides(String reason) {
            assertLogHides(reason);
            ByteArrayOutputStream trace = new ByteArrayOutputStream();
            thrown.printStackTrace(new PrintStream(trace, true, StandardCharsets.UTF_8));
            assertHidden(trace.toString(StandardCharsets.UTF_8));
        }

        private static void assertHidden(String text) {
            assertFalse(text.toLowerCase(Locale.ROOT).contains(SECRET.substring(0, 8)), text);
        }
    }

    private static Failure start(PropertySource<?> source, String... arguments) {
        StandardEnvironment environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(source);
        SpringApplicationBuilder application = new SpringApplicationBuilder(Application.Small.class)
                .web(WebApplicationType.NONE)
                .environment(environment)
                .registerShutdownHook(false)
                .properties(
                        "logging.level.root=info",
                        "logging.level.org.crdt4j=debug",
                        "logging.level.org.springframework.boot.diagnostics=debug");
        PrintStream out = System.out;
        PrintStream err = System.err;
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        System.setOut(new PrintStream(log, true, StandardCharsets.UTF_8));
        System.setErr(System.out);
        try {
            RuntimeException thrown = assertThrows(
                    RuntimeException.class, () -> application.run(arguments).close());
            return new Failure(log.toString(StandardCharsets.UTF_8), thrown);
        } finally {
            System.setOut(out);
            System.setErr(err);
        }
    }

    private static Failure withProperties(String... properties) {
        return start(
                new MapPropertySource("none", Map.of()),
                Stream.of(properties).map("--"::concat).toArray(String[]::new));
    }

    private static Failure withVariables(Map<String, Object> variables) {
        return start(new SystemEnvironmentPropertySource("test-systemEnvironment", variables));
    }

    private Failure withYaml(String ofNode, String... properties) throws IOException {
        Path file = Files.writeString(folder.resolve("shop.yaml"), "crdt4j:\n  node:\n" + ofNode.indent(4));
        return withProperties(Stream.concat(Stream.of("spring.config.location=" + file.toUri()), Stream.of(properties))
                .toArray(String[]::new));
    }

    @Test
    void gapInTheIndexes_isExplained() {
        withProperties(SECRETS + "[1]=" + SECRET).assertHides("without a gap");
        withProperties(SECRETS + "[0]=" + SECRET, SECRETS + "[2]=" + SECRET).assertHides("without a gap");
        withVariables(Map.of("CRDT4J_NODE_SECRETS_1", SECRET)).assertHides("without a gap");
    }

    @Test
    void keysWithinAnEntry_areNotShown() throws IOException {
        withProperties(SECRETS + "[0].value=" + SECRET).assertHides("further keys");
        withVariables(Map.of("CRDT4J_NODE_SECRETS_0_NEW", SECRET)).assertHides("further keys");
        withYaml("secrets:\n  - " + SECRET + ": rest").assertHides("further keys");
    }

    /* Spring skips a key that is no index, so only a node that needs a secret fails. */
    @Test
    void keysInPlaceOfAnIndex_areNotShown() throws IOException {
        String everywhere = "crdt4j.node.listen=0.0.0.0:0";
        withProperties(SECRETS + ".new=" + SECRET, everywhere).assertHides("neither a secret nor TLS");
        withVariables(Map.of("CRDT4J_NODE_SECRETS_NEW", SECRET, "CRDT4J_NODE_LISTEN", "0.0.0.0:0"))
                .assertHides("neither a secret nor TLS");
        withYaml("secrets: {" + SECRET + "}", everywhere).assertHides("neither a secret nor TLS");
    }

    @Test
    void valueThatIsNoText_isNotShown() throws IOException {
        record Sealed(String text) {}
        for (String name : List.of(SECRETS, SECRETS + "[0]")) {
            start(new MapPropertySource("vault", Map.of(name, new Sealed(SECRET))))
                    .assertHides("cannot be read");
        }
        withYaml("secrets:" + SECRET).assertHides("a space after the colon");
        withYaml("secrets:" + SECRET, "crdt4j.spaces.enabled=true").assertHides("a space after the colon");
    }

    /* With spaces, a condition reads the properties of the node before they are bound. */
    @Test
    void wrongPlaceholder_doesNotShowTheRestOfTheValue() {
        String circular = SECRETS + "=" + SECRET + ",${" + SECRETS + "}";
        withProperties(circular).assertHides("refer to itself");
        withProperties(circular, "crdt4j.spaces.enabled=true").assertHides("refer to itself");
        withVariables(Map.of("CRDT4J_NODE_SECRETS_0", "${KEY}", "KEY", SECRET + "${KEY}"))
                .assertHides("refer to itself");
        withProperties(SECRETS + "=" + SECRET + ",${OLD_KEY}").assertHides("${OLD_KEY}");
    }

    @Test
    void refusedSecret_isNotShown() {
        withProperties(SECRETS + "=" + SECRET.substring(0, 12)).assertHides("can be guessed");
        withProperties(SECRETS + "=" + String.join(SECRET + ",", "abcdefghi".split("")) + SECRET)
                .assertHides("at most 8");
    }

    @Test
    void secretUnderAnotherKeyOfTheNode_isNotShown() throws IOException {
        for (String key : List.of("seeds", "listen", "advertise", "insecure", "leave", "close-timeout")) {
            withProperties("crdt4j.node." + key + "=" + SECRET).assertHides("crdt4j.node." + key);
        }
        for (String key : List.of("seeds[1]", "seeds[0].secret")) {
            withProperties("crdt4j.node." + key + "=" + SECRET).assertHides("crdt4j.node.seeds");
        }
        withYaml("seeds:\n  - a:1\n  - secrets: " + SECRET).assertHides("crdt4j.node.seeds");
        withProperties("crdt4j.node.secret=" + SECRET + "${crdt4j.node.secret}", "crdt4j.spaces.enabled=true")
                .assertHides("crdt4j.node.secret");
        for (String key : List.of("secret", "key", "seeds")) {
            withYaml(key + ": @" + SECRET).assertLogHides("is invalid at line 3");
        }
    }

    @Test
    void failureOfAnotherProperty_showsOnlyItsOwnValue_andNoneOfTheNode() {
        String secret = SECRETS + "=" + SECRET;
        withProperties(secret, "crdt4j.node.insecure=perhaps").assertHides("true or false");
        withProperties(secret, "crdt4j.node.listen=7400").assertHides("host:port");
        withProperties(secret, "crdt4j.spaces.pool-size=-1").assertHides("must not be negative");
        withProperties(secret, "crdt4j.editors.origins[1]=https://a.example").assertHides("https://a.example");
    }

    /* The parser fails before any bean exists, so the starter can change the log, but not what is thrown. */
    @Test
    void invalidYaml_isReportedByItsLine() throws IOException {
        for (String start : List.of("@", "*", "%", "!", "'", "[", "a: ")) {
            withYaml("secrets: " + start + SECRET).assertLogHides("is invalid at line");
        }
        withYaml("secrets:\n  # the old one\n  - old\n  - @" + SECRET).assertLogHides("at line 6, column 9");
        withYaml("secrets: " + SECRET + "\nsecrets: " + SECRET).assertLogHides("only once");
    }

    private static FailureAnalysis analysisOf(String yaml) {
        return new SettingFailureAnalyzer().analyze(assertThrows(YAMLException.class, () -> new Yaml().load(yaml)));
    }

    @Test
    void invalidYaml_isHiddenWhereverTheParserHasCutTheFile_andOtherLinesAreLeftToSpring() {
        for (int length = 900; length < 2_100; length++) {
            String before = "# " + "x".repeat(length) + "\n";
            assertNotNull(analysisOf(before + "secrets:\n  - old\n  - @" + SECRET + "\n"), "after " + length);
            assertNotNull(analysisOf(before + "secrets: *" + SECRET + "\n"), "after " + length);
        }
        assertNotNull(analysisOf("crdt4j:\n  node:\n    cluster: shop\n    key: @" + SECRET + "\n"));
        assertNull(analysisOf("crdt4j:\n  name: shop\nserver:\n  port: @80\n"));
        assertNull(analysisOf("secrets: " + SECRET + "\nname: @shop\n"));
    }
}
