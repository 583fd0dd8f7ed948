package shop;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Reads, changes and writes a row under READ COMMITTED. The fix locks the row. */
@RestController
class Stock {
    private final JdbcClient db;
    private final boolean isFixed;

    Stock(JdbcClient db, Bugs bugs) {
        this.db = db;
        this.isFixed = bugs.isFixed(Bugs.Bug.LOST_UPDATE);
    }

    @GetMapping("/stock")
    int read() {
        return db.sql("SELECT n FROM stock").query(int.class).single();
    }

    @PostMapping("/stock")
    @Transactional
    void add(@RequestBody int delta) {
        int n = db.sql("SELECT n FROM stock" + (isFixed ? " FOR UPDATE" : "")).query(int.class).single();
        db.sql("UPDATE stock SET n = ?").param(n + delta).update();
    }
}
