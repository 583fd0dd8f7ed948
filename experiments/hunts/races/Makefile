# Builds the nodes of planted.yaml and fixed.yaml, and one for challenge 5a, with optimizations and with debug information.
FETCH = mvn -q dependency:copy
all: target/ids-go target/ids-c target/ids-cpp target/ids-rust target/Ids.class target/Limited.class target/kafka-go
target/%-go: %.go | target
	go build -o $@ $<
target/ids-c: ids.c | target
	$(CC) -g -O2 -pthread -o $@ $<
target/ids-cpp: ids.cpp | target
	$(CXX) -g -O2 -pthread -o $@ $<
target/ids-rust: ids.rs | target
	MAKEFLAGS= rustc --edition 2021 -g -O -o $@ $<
target/Ids.class: Ids.java | target
	javac -d target $<
target/Limited.class: Limited.java target/Ids.class target/limits-0.3.6 target/limits-0.4.0
	javac -d target -cp 'target:target/limits-0.3.6/*' $<
target/limits-%: | target
	$(FETCH) -DoutputDirectory=$(CURDIR)/$@ -Dartifact=com.netflix.concurrency-limits:concurrency-limits-core:$*
	$(FETCH) -DoutputDirectory=$(CURDIR)/$@ -Dartifact=org.slf4j:slf4j-api:1.7.36
target:
	mkdir -p target
.PHONY: all
