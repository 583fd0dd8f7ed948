package dev.glomers.bench.jepsen;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.support.store.NetJournal.Sent;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.text.Sentences;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UnmatchedRepliesTest {
    private final List<Sent> journal = new ArrayList<>();

    private void ask(String client, long msgId) {
        journal.add(new Sent(
                journal.size(), client, "n0", Map.of(Keyword.of("type"), "echo", Keyword.of("msg_id"), msgId)));
    }

    private void answer(String client, Object inReplyTo) {
        Map<Keyword, Object> body = new LinkedHashMap<>(Map.of(Keyword.of("type"), "echo_ok"));
        if (!inReplyTo.equals("missing")) {
            body.put(Keyword.of("in_reply_to"), inReplyTo);
        }
        journal.add(new Sent(journal.size(), "n0", client, body));
    }

    private String said() {
        return Sentences.onOneLine(String.join("|", UnmatchedReplies.describe(journal::forEach, false)))
                .replaceFirst(" It sent: .*", "");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            256   | 0       | with in_reply_to 0 instead of 256, so the client ignored the response. Fix: use a larger integer type for msg_id, since the node keeps only 8 bits of it.
            200   | -56     | with in_reply_to -56 instead of 200, so the client ignored the response. Fix: use a larger integer type for msg_id, since the node keeps only 8 bits of it.
            65537 | 1       | with in_reply_to 1 instead of 65537, so the client ignored the response. Fix: use a larger integer type for msg_id, since the node keeps only 8 bits of it.
            65836 | 300     | with in_reply_to 300 instead of 65836, so the client ignored the response. Fix: use a larger integer type for msg_id, since the node keeps only 16 bits of it.
            7     | 1       | with in_reply_to 1 instead of 7, so the client ignored the response. Fix: copy the msg_id of the request into in_reply_to.
            7     | missing | without in_reply_to, so the client ignored the response. Fix: copy the msg_id of the request into in_reply_to.
            """)
    void aReplyThatFitsNoRequestIsNamed(long msgId, String found, String expected) {
        ask("c1", msgId);
        answer("c1", found.equals("missing") ? found : Long.valueOf(found));
        assertEquals("Node n0 answered c1's echo " + expected, said());
    }

    @Test
    void anAnswerThatIsLateOrRepeatedIsNotCalledWrong() {
        ask("c1", 1);
        ask("c1", 2);
        answer("c1", 1L);
        answer("c1", 2L);
        answer("c1", 2L);
        ask("c1", 3);
        answer("c1", 2L);
        answer("c1", 3L);
        ask("c2", 1);
        assertEquals("", said());
    }
}
