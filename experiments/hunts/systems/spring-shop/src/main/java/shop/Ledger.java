package shop;

import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Repeats an INSERT whose connection broke, though it may have been committed. The fix is a unique key. */
@RestController
class Ledger {
    private final JdbcClient db;
    private final boolean isFixed;

    Ledger(JdbcClient db, Bugs bugs) {
        this.db = db;
        this.isFixed = bugs.isFixed(Bugs.Bug.DOUBLE_ROW);
    }

    @GetMapping("/ledger")
    List<Integer> read() {
        return db.sql("SELECT id FROM ledger").query(Integer.class).list();
    }

    @PostMapping("/ledger")
    void book(@RequestBody int id) throws InterruptedException {
        Retry.run(() -> db.sql("INSERT INTO ledger VALUES (?, ?::int) ON CONFLICT DO NOTHING")
                .params(id, isFixed ? id : null)
                .update());
    }
}
