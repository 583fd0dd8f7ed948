package shop;

import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Trusts a lock that expires after 300 ms. With the fix, the database checks what was read. */
@RestController
class LockedStock {
    /** Stands for the work for which the lock is taken, such as a call of another service. */
    private static final long WORK_MS = 50;

    private final JdbcClient db;
    private final boolean isFixed;

    LockedStock(JdbcClient db, Bugs bugs) {
        this.db = db;
        this.isFixed = bugs.isFixed(Bugs.Bug.EXPIRED_LOCK);
    }

    @GetMapping("/locked")
    int read() {
        return db.sql("SELECT n FROM locked_stock").query(int.class).single();
    }

    @PostMapping("/locked")
    ResponseEntity<Void> add(@RequestBody int delta) throws InterruptedException {
        String me = UUID.randomUUID().toString();
        String lock = "UPDATE locks SET holder = ?, expires = now() + interval '300 ms' WHERE expires < now()";
        if (db.sql(lock).param(me).update() == 0) {
            return ResponseEntity.status(HttpStatus.CONFLICT).build();
        }
        try {
            int n = read();
            Thread.sleep(WORK_MS);
            int rows = isFixed
                    ? db.sql("UPDATE locked_stock SET n = ? WHERE n = ?").params(n + delta, n).update()
                    : db.sql("UPDATE locked_stock SET n = ?").param(n + delta).update();
            return ResponseEntity.status(rows == 0 ? HttpStatus.CONFLICT : HttpStatus.OK).build();
        } finally {
            db.sql("UPDATE locks SET expires = '-infinity' WHERE holder = ?").param(me).update();
        }
    }
}
