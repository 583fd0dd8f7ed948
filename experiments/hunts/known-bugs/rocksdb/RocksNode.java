import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Transaction;
import org.rocksdb.TransactionDB;
import org.rocksdb.TransactionDBOptions;
import org.rocksdb.WriteOptions;

/** Keeps each number as a key in a TransactionDB with the default options, and syncs each commit. */
final class RocksNode implements NumberSet {
    private static final int VALUE_BYTES = 1000;

    private final TransactionDB db;
    private final WriteOptions synced = new WriteOptions().setSync(true);

    private RocksNode(String directory) throws RocksDBException {
        db = TransactionDB.open(new Options().setCreateIfMissing(true), new TransactionDBOptions(), directory);
    }

    public static void main(String[] args) throws Exception {
        RocksDB.loadLibrary();
        new RocksNode(args[0]).serve();
    }

    @Override
    public void add(long number) throws RocksDBException {
        try (Transaction transaction = db.beginTransaction(synced)) {
            transaction.put(ByteBuffer.allocate(Long.BYTES).putLong(number).array(), "x".repeat(VALUE_BYTES).getBytes());
            transaction.commit();
        }
    }

    @Override
    public List<Long> read() throws RocksDBException {
        List<Long> numbers = new ArrayList<>();
        try (RocksIterator keys = db.newIterator()) {
            for (keys.seekToFirst(); keys.isValid(); keys.next()) {
                numbers.add(ByteBuffer.wrap(keys.key()).getLong());
            }
            keys.status();
        }
        return numbers;
    }
}
