// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.crdt4j.examples.snippets.programs.Jobs.Job;
import org.crdt4j.jdbc.SpaceFollower;
import org.crdt4j.log.Compensation;
import org.crdt4j.log.Reservation;
import org.crdt4j.replica.ReplicatedDocument;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.spaces.sync.Authenticator;
import org.crdt4j.spaces.sync.SetAsideWork;
import org.crdt4j.spaces.sync.SyncReason;
import org.crdt4j.spaces.sync.UploadRule;
import org.crdt4j.testkit.spaces.TestClient;
import org.crdt4j.testkit.spaces.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteDataSource;

/** The code of extensions/docs/devices/recipes.md. */
@Timeout(600)
final class RecipesTest {

    private static final Authenticator<String> USERS = (token, handshake) -> Optional.of(token);

    private static SpaceEndpoint withProtectedPrice(Spaces spaces) {
        Authenticator<String> users = USERS;
        SpaceEndpoint endpoint = SpaceEndpoint.builder(spaces, users, (user, space) -> Access.WRITE)
                .rule(UploadRule.documents("job", Job.class))
                .rule(UploadRule.readOnly("job", Job.class, "price"))
                .build();
        return endpoint;
    }

    private static void createJob(TestServer server, String name) {
        Space office = server.space(name);
        office.confirm(() -> office.document("job").write(new Job("", 100, false)))
                .join();
    }

    @Test
    void protectedPrice() {
        try (TestServer server = TestServer.builder()
                .endpoint(spaces -> withProtectedPrice(spaces))
                .start()) {
            Space office = server.space("job/1");
            office.confirm(() -> office.document("job").write(new Job("", 100, false)))
                    .join();
            TestClient ann = server.client("ann");
            ReplicatedDocument job = ann.sync("job/1").document("job");

            ann.goOffline();
            job.updateOrCreate(Job.class, it -> new Job(it.note(), 1, it.done()));
            job.updateOrCreate(Job.class, it -> new Job("Roof is fine", it.price(), it.done()));
            ann.goOnline();
            ann.sync("job/1");

            assertEquals(new Job("Roof is fine", 100, false), job.read(Job.class));
            assertEquals(1, ann.spaces().sync().setAside().size());
        }
    }

    static final class Assignments {
        private final Map<String, String> userOfJob = new ConcurrentHashMap<>(); // stands for a table of yours
        final SpaceEndpoint endpoint;

        Assignments(Spaces spaces, Authenticator<String> users) {
            endpoint = SpaceEndpoint.builder(spaces, users, this::access)
                    .spacesOf(this::jobsOf)
                    .build();
        }

        Access access(String user, String job) {
            return user.equals(userOfJob.get(job)) ? Access.WRITE : Access.NONE;
        }

        List<String> jobsOf(String user) {
            return userOfJob.keySet().stream()
                    .filter(job -> user.equals(userOfJob.get(job)))
                    .toList();
        }

        void assign(String job, String user) {
            String before = userOfJob.put(job, user); // with a database, commit here
            endpoint.accessChanged(job);
            endpoint.spacesChanged(user);
            if (before != null) {
                endpoint.spacesChanged(before);
            }
        }
    }

    @Test
    void assignedJob_comesToTheDevice_andItsUnsentNoteIsKeptWhenItIsTakenAway() {
        CompletableFuture<Assignments> office = new CompletableFuture<>();
        try (TestServer server = TestServer.builder()
                .endpoint(spaces -> {
                    office.complete(new Assignments(spaces, USERS));
                    return office.join().endpoint;
                })
                .start()) {
            createJob(server, "job/1");
            TestClient ann = server.client("ann");
            CompletableFuture<Void> listed = new CompletableFuture<>();
            ann.spaces().mySpaces().onChange(names -> {
                if (names.contains("job/1")) {
                    listed.complete(null);
                }
            });
            office.join().assign("job/1", "ann");
            listed.join();
            ReplicatedDocument job = ann.sync("job/1").document("job");

            ann.goOffline();
            job.updateOrCreate(Job.class, it -> new Job("Tile is broken", it.price(), it.done()));
            office.join().assign("job/1", "bob");
            CompletableFuture<Void> setAside = new CompletableFuture<>();
            ann.spaces().sync().onReport(report -> {
                if (report.setAside() > 0) {
                    setAside.complete(null);
                }
            });
            ann.goOnline();
            setAside.join();

            assertEquals(List.of("job/1 (NO_ACCESS): Tile is broken"), notesThatWereNotSent(ann.spaces()));
            assertEquals(
                    new Job("", 100, false),
                    server.client("bob").sync("job/1").document("job").read(Job.class));
        }
    }

    static List<String> notesThatWereNotSent(Spaces device) {
        List<String> lines = new ArrayList<>();
        for (SetAsideWork work : device.sync().setAside()) {
            Object note = work.read().document("job").toMap().get("note");
            lines.add(work.space() + " (" + work.reason().kind() + "): " + note);
        }
        return lines;
    }

    static Authenticator<String> usersOf(JWKSource<SecurityContext> keys, String issuer) {
        var tokens = new DefaultJWTProcessor<SecurityContext>();
        tokens.setJWSKeySelector(new JWSVerificationKeySelector<>(JWSAlgorithm.RS256, keys));
        JWTClaimsSet required = new JWTClaimsSet.Builder().issuer(issuer).build();
        tokens.setJWTClaimsSetVerifier(new DefaultJWTClaimsVerifier<>("inspections", required, Set.of("sub", "exp")));
        return (token, handshake) -> {
            try {
                return Optional.of(tokens.process(token, null).getSubject());
            } catch (ParseException | BadJOSEException invalid) {
                return Optional.empty(); // the device reports LOGIN_NEEDED
            } catch (JOSEException unavailable) {
                throw new IllegalStateException("the token cannot be checked now", unavailable);
            }
        };
    }

    private static String withSignatureOf(String token, String other) {
        return token.substring(0, token.lastIndexOf('.')) + other.substring(other.lastIndexOf('.'));
    }

    private static String token(RSAKey key, String audience, Duration validity) throws JOSEException {
        JWTClaimsSet claims = new JWTClaimsSet.Builder()
                .issuer("https://login.example")
                .subject("ann")
                .audience(audience)
                .claim("exp", Instant.now().plus(validity).getEpochSecond())
                .build();
        SignedJWT token = new SignedJWT(new JWSHeader(JWSAlgorithm.RS256), claims);
        token.sign(new RSASSASigner(key));
        return token.serialize();
    }

    static boolean tryLogOut(Spaces device, Duration patience) {
        try {
            device.sync().sendAll(patience).join();
        } catch (CompletionException unsent) {
            return false; // the cause is a SyncException with the reason
        }
        device.close();
        return true;
    }

    @Test
    @Tag("slow")
    void onlyAValidToken_logsIn_andALogoutSendsEverything() throws Exception {
        RSAKey key = new RSAKeyGenerator(2048).generate();
        var users = usersOf(new ImmutableJWKSet<>(new JWKSet(key.toPublicJWK())), "https://login.example");
        Duration day = Duration.ofDays(1);
        try (TestServer server = TestServer.builder()
                .endpoint(spaces -> SpaceEndpoint.builder(
                                spaces, users, (user, space) -> user.equals("ann") ? Access.WRITE : Access.NONE)
                        .build())
                .start()) {
            for (String wrong : List.of(
                    "nonsense",
                    token(key, "inspections", day.negated()),
                    token(key, "another app", day),
                    withSignatureOf(token(key, "inspections", day), token(key, "another app", day)))) {
                TestClient stranger = server.client(wrong);
                stranger.space("notes").set("lines").add("forged");
                CompletableFuture<Void> refused = new CompletableFuture<>();
                stranger.spaces().sync().onReport(report -> {
                    if (report.hasReason(SyncReason.Kind.LOGIN_NEEDED)) {
                        refused.complete(null);
                    }
                });
                refused.join();
                assertFalse(tryLogOut(stranger.spaces(), Duration.ofMillis(1)));
            }
            TestClient ann = server.client(token(key, "inspections", day));
            ann.space("notes").set("lines").add("done");
            assertTrue(tryLogOut(ann.spaces(), Duration.ofMinutes(5)));
            assertEquals(Set.of("done"), server.space("notes").set("lines").snapshot());
        }
    }

    static void attach(Space job, byte[] photo, Path toUpload) throws IOException, NoSuchAlgorithmException {
        String hash =
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(photo));
        Files.write(toUpload.resolve(hash), photo); // first the file, so that no hash is without one
        job.<String>set("photos").add(hash);
    }

    @Test
    void photo_isAFile_andOnlyItsHashIsSynchronised(@TempDir Path toUpload) throws Exception {
        try (TestServer server = TestServer.start()) {
            TestClient ann = server.client("ann");
            byte[] photo = {'a', 'b', 'c'};
            attach(ann.space("job/1"), photo, toUpload);
            attach(ann.space("job/1"), photo, toUpload);
            ann.sync("job/1");
            String hash = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";
            assertEquals(Set.of(hash), server.space("job/1").set("photos").snapshot());
            assertArrayEquals(photo, Files.readAllBytes(toUpload.resolve(hash)));
        }
    }

    static SpaceFollower follow(Spaces spaces, DataSource database) {
        String row = "insert into jobs values (?, ?) on conflict (space) do update set done = excluded.done";
        String mail = "insert into outbox values (?, false) on conflict do nothing";
        return SpaceFollower.builder("jobs", spaces, database).prefix("job/").start((space, connection) -> {
            Job job = space.document("job").read(Job.class);
            try (PreparedStatement jobs = connection.prepareStatement(row);
                    PreparedStatement outbox = connection.prepareStatement(mail)) {
                jobs.setString(1, space.name());
                jobs.setBoolean(2, job.done());
                jobs.executeUpdate();
                if (job.done()) {
                    outbox.setString(1, space.name());
                    outbox.executeUpdate();
                }
            }
        });
    }

    @Test
    void completedJob_hasOneRowInTheOutbox_howeverOftenItChanges(@TempDir Path folder) throws SQLException {
        SQLiteDataSource database = new SQLiteDataSource();
        database.setUrl("jdbc:sqlite:" + folder.resolve("reports.db") + "?busy_timeout=120000");
        try (TestServer server = TestServer.start();
                Connection connection = database.getConnection();
                Statement sql = connection.createStatement()) {
            sql.execute("create table jobs (space text primary key, done boolean)");
            sql.execute("create table outbox (space text primary key, sent boolean)");
            createJob(server, "job/1");
            createJob(server, "job/2");
            Space first = server.space("job/1");
            try (SpaceFollower follower = follow(server.spaces(), database)) {
                for (String note : List.of("done", "really done")) {
                    first.confirm(() -> first.document("job").write(new Job(note, 100, true)))
                            .join();
                    assertEquals(0, follower.catchUp().waiting());
                }
            }
            try (ResultSet counts = sql.executeQuery("select count(*), (select count(*) from outbox) from jobs")) {
                assertTrue(counts.next());
                assertEquals(List.of(2, 1), List.of(counts.getInt(1), counts.getInt(2)));
            }
        }
    }

    @Test
    void lastUnit_goesToTheEarlierOfTwoOfflineSales() {
        try (TestServer server = TestServer.start()) {
            Space depot = server.space("depot");
            Instant morning = Instant.parse("2025-03-01T08:00:00Z");
            depot.confirm(() -> depot.reservations("pumps").restock(1, morning)).join();
            TestClient annsDevice = server.client("ann");
            TestClient bobsDevice = server.client("bob");
            Space ann = annsDevice.sync("depot");
            Space bob = bobsDevice.sync("depot");
            annsDevice.goOffline();
            bobsDevice.goOffline();
            Instant nine = morning.plusSeconds(3600);
            Instant ten = nine.plusSeconds(3600);
            Reservation anns =
                    ann.reservations("pumps").reserveIfAvailable(1, nine).orElseThrow();
            Reservation bobs =
                    bob.reservations("pumps").reserveIfAvailable(1, ten).orElseThrow();
            assertTrue(anns.isAccepted() && bobs.isAccepted());
            assertTrue(ann.reservations("pumps").reserveIfAvailable(1, ten).isEmpty());
            annsDevice.goOnline();
            bobsDevice.goOnline();
            bobsDevice.sync("depot");
            annsDevice.sync("depot");
            Instant settledUntil = Instant.now().minus(Duration.ofDays(2));
            List<Compensation> toApologise = depot.reservations("pumps").compensations(settledUntil);
            assertEquals(
                    List.of(bobs.id()),
                    toApologise.stream().map(due -> due.reservation().id()).toList());
        }
    }
}
