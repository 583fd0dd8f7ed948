package shop;

import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Commits an order, and then its event. The fix writes both in one transaction. */
@RestController
class Orders {
    private final JdbcClient db;
    private final TransactionTemplate transactions;
    private final boolean isFixed;

    Orders(JdbcClient db, TransactionTemplate transactions, Bugs bugs) {
        this.db = db;
        this.transactions = transactions;
        this.isFixed = bugs.isFixed(Bugs.Bug.DUAL_WRITE);
    }

    @GetMapping("/orders")
    List<Integer> orders() {
        return db.sql("SELECT id FROM orders").query(Integer.class).list();
    }

    @GetMapping("/events")
    List<Integer> events() {
        return db.sql("SELECT id FROM events").query(Integer.class).list();
    }

    @PostMapping("/orders")
    void order(@RequestBody int id) {
        if (isFixed) {
            transactions.executeWithoutResult(status -> insert(id));
        } else {
            insert(id);
        }
    }

    private void insert(int id) {
        db.sql("INSERT INTO orders VALUES (?)").param(id).update();
        db.sql("INSERT INTO events VALUES (?)").param(id).update();
    }
}
