package dev.glomers.bench.picture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.picture.MessageJournal.Message;
import dev.glomers.bench.picture.Participants.Lane;
import dev.glomers.bench.sim.Packet;
import dev.glomers.checkers.history.ClientAssignment;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.Operation;
import dev.glomers.checkers.picture.Script;
import java.util.List;
import org.junit.jupiter.api.Test;

class ParticipantsTest {
    /** The lanes of a system in which app serves two clients. */
    private static List<String> lanes(String... nodes) {
        Script script = new Script().call(0, 1, OpType.OK, 0, "read", null).call(2, 1, OpType.OK, 1, "read", null);
        ClientAssignment assignment = new ClientAssignment(List.of("app"), 2);
        Participants participants =
                new Participants(List.of(nodes), assignment, Operation.of(script.history()), List.of());
        return participants.lanes().stream().map(Lane::name).toList();
    }

    @Test
    void clientsAreNotBetweenAnApplicationAndItsDatabase() {
        assertEquals(List.of("db", "app", "client 0", "client 1"), lanes("db", "app"));
        assertEquals(List.of("client 0", "client 1", "app", "db"), lanes("app", "db"));
    }

    @Test
    void aRequestToADatabaseStartsInItsClientsLaneButAProbeDoesNot() {
        Script script = new Script().call(2, 5, OpType.OK, 1, "read", null);
        List<Message> messages = List.of(toDatabase("c7", 2), toDatabase("c8", 3));
        Participants participants = new Participants(
                List.of("db", "app"),
                new ClientAssignment(List.of("app"), 2),
                Operation.of(script.history()),
                messages);

        assertEquals(participants.of("client 1"), participants.of("c7"));
        assertEquals("c8", participants.lanes().get(participants.of("c8")).name());
    }

    private static Message toDatabase(String client, int millis) {
        return new Message(millis, new Packet(client, "db", new byte[0]), millis * 1_000_000L, List.of());
    }

    @Test
    void aSingleNodeIsBetweenItsClients() {
        assertEquals(List.of("client 0", "app", "client 1"), lanes("app"));
    }
}
