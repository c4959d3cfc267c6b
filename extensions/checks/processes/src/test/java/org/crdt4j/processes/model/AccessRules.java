// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.model;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.crdt4j.spaces.sync.Access;

/** Says what each user may do. The access to {@link SpaceName#GUARDED} and {@link SpaceName#ORDERS} is in files, which all servers read for each question. */
public record AccessRules(Path folder) {

    public Access of(String user, SpaceName space) {
        return switch (space) {
            case SECRET -> Access.NONE;
            case READ_ONLY -> Access.READ;
            case GUARDED, ORDERS -> guarded(user);
            default -> Access.WRITE;
        };
    }

    private Access guarded(String user) {
        try {
            return Files.exists(file(user)) ? Access.valueOf(Files.readString(file(user))) : Access.WRITE;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Sets the access of a user to the guarded spaces. It holds at all servers when this returns. */
    public void setGuarded(String user, Access access) throws IOException {
        Path draft = Files.writeString(folder.resolve("access.draft"), access.name());
        Files.move(draft, file(user), StandardCopyOption.ATOMIC_MOVE);
    }

    private Path file(String user) {
        return folder.resolve(user + ".access");
    }
}
