CREATE TABLE deliveries (amount int);
