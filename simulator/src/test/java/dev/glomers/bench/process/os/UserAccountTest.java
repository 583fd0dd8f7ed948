package dev.glomers.bench.process.os;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.glomers.bench.process.os.UserAccount.UnknownException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UserAccountTest {
    @Test
    void usersAndGroupsAreFoundByNameOrByNumber(@TempDir Path etc) throws IOException, UnknownException {
        Files.writeString(
                etc.resolve("passwd"), "# comment\n+\npostgres:x:101:104:Admin:/var/lib/postgresql:/bin/sh\n");
        Files.writeString(etc.resolve("group"), "staff:x:50:\n");
        UserAccount postgres = new UserAccount("postgres", 101, 104, "/var/lib/postgresql");
        assertEquals(postgres, UserAccount.find("postgres", etc));
        assertEquals(postgres, UserAccount.find("101", etc));
        assertEquals(50, UserAccount.find("postgres:staff", etc).groupId());
        assertEquals(new UserAccount("7", 7, 8, "/"), UserAccount.find("7:8", etc));
        assertThrows(UnknownException.class, () -> UserAccount.find("mysql", etc));
        assertThrows(UnknownException.class, () -> UserAccount.find("postgres:wheel", etc));
    }
}
