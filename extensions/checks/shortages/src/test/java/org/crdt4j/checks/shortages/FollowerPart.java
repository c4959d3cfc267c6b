// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.jdbc.SpaceFollower;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;

/** Spaces whose content is the table of a follower. Each write has a space of its own, so that no later one makes up for a missed change. */
final class FollowerPart implements Part {

    static final String TABLE = "create table followed (space text primary key, count bigint not null)";

    private static final String PREFIX = "order/";
    private static final String UPSERT =
            "insert into followed values (?, ?) on conflict (space) do update set count = excluded.count";

    private final HikariDataSource storePool;
    private final HikariDataSource tablePool;
    private final Spaces spaces;
    private final Optional<SpaceFollower> follower;
    private final AtomicLong heard = new AtomicLong();

    FollowerPart(String name, String url, boolean follows) {
        storePool = SpacesPart.pool(url);
        tablePool = SpacesPart.pool(url);
        spaces = SpacesPart.open(name, storePool);
        follower = follows
                ? Optional.of(SpaceFollower.builder("orders", spaces, tablePool)
                        .prefix(PREFIX)
                        .start(this::copy))
                : Optional.empty();
        follower.ifPresent(each -> each.lags().start()); // as the starter does for its meters
    }

    private void copy(Space space, Connection connection) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(UPSERT)) {
            statement.setString(1, space.name().substring(PREFIX.length()));
            statement.setLong(2, Content.in(space).count());
            statement.executeUpdate();
        }
        heard.incrementAndGet();
    }

    @Override
    public CompletableFuture<?> write(String element) {
        Space space = spaces.space(PREFIX + element);
        return space.confirm(() -> space.update(transaction -> Content.add(transaction, element)));
    }

    @Override
    public Content content() {
        try (Connection connection = tablePool.getConnection();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("select space, count from followed")) {
            Set<String> elements = new HashSet<>();
            long count = 0;
            while (rows.next()) {
                elements.add(rows.getString(1));
                count += rows.getLong(2);
            }
            return new Content(elements, count);
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }

    @Override
    public long heard() {
        return heard.get();
    }

    @Override
    public String report() {
        return Reports.of(spaces, spaces.store()) + follower.map(Reports::of).orElse("");
    }

    @Override
    public String figures() {
        return spaces.stats() + " " + follower.map(each -> each.lags().sample());
    }

    @Override
    public Object answer(String command) {
        var sample = follower.orElseThrow().lags().sample();
        return switch (command) {
            case "is healthy" ->
                SpacesPart.isHealthy(spaces) && sample.isCurrent() && sample.figure(SpaceFollower.Lag::waiting) == 0;
            case "has new figures" -> sample.isCurrent() && sample.age().toSeconds() < 3;
            default -> Part.super.answer(command);
        };
    }

    @Override
    public void close() {
        try (storePool;
                tablePool;
                spaces) {
            follower.ifPresent(each -> each.lags().close());
            follower.ifPresent(SpaceFollower::close);
        }
    }
}
