// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.inspections;

import java.security.Principal;
import java.util.List;
import java.util.Optional;
import org.crdt4j.inspections.Model.Check;
import org.crdt4j.inspections.Model.Inspection;
import org.crdt4j.jdbc.SpaceFollower;
import org.crdt4j.spaces.socket.Handshake;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.spaces.sync.UploadRule;
import org.crdt4j.spring.CodecCustomizer;
import org.crdt4j.spring.SpaceAccess;
import org.crdt4j.spring.SpaceFollowers;
import org.crdt4j.spring.UserSpaces;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The server. It says who has which inspection and what a device may write, and keeps tables for lists and e-mails. */
@SpringBootApplication
public class Office {

    public static void main(String[] arguments) {
        SpringApplication.run(Office.class, arguments);
    }

    @Bean
    CodecCustomizer classes() {
        return Model::register;
    }

    @Bean
    UserSpaces assignedInspections(JdbcClient sql) {
        return user -> sql.sql("select space from assignment where inspector = ?")
                .param(user.getName())
                .query((row, number) -> row.getString(1))
                .list();
    }

    @Bean
    SpaceAccess access(UserSpaces assigned) {
        return new SpaceAccess() {
            @Override
            public Access of(Principal user, String space) {
                return assigned.of(user).contains(space) ? Access.WRITE : Access.NONE;
            }

            /* The token is the name of the user here. A real application checks a session or a JWT. */
            @Override
            public Optional<Principal> authenticate(String token, Handshake handshake) {
                return Optional.of(() -> token);
            }
        };
    }

    @Bean
    UploadRule<Principal> onlyInspections() {
        return UploadRule.documents("", Inspection.class);
    }

    @Bean
    UploadRule<Principal> protectedPrice() {
        return UploadRule.readOnly("", Inspection.class, "price");
    }

    /** The primary key of the outbox makes sure that a completed inspection causes one e-mail. */
    @Bean
    SpaceFollower overview(SpaceFollowers followers, JdbcClient sql) {
        return followers.start("overview", "inspection/", space -> {
            sql.sql("delete from overview where space = ?").param(space.name()).update();
            var document = space.document(Model.DOCUMENT);
            if (!document.exists()) {
                return;
            }
            Inspection inspection = document.read(Inspection.class);
            List<Check> open =
                    inspection.checks().stream().filter(check -> !check.done()).toList();
            sql.sql("insert into overview values (?, ?, ?, ?)")
                    .params(space.name(), inspection.location(), inspection.price(), open.size())
                    .update();
            if (open.isEmpty()) {
                sql.sql("insert into outbox values (?, 'completed') on conflict do nothing")
                        .param(space.name())
                        .update();
            }
        });
    }
}
