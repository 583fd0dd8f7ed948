// A node for unique-ids with a thread for each request, which appends to a vector without a lock. The second argument
// "fixed" adds the lock.
#include <iostream>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

static bool fixed;
static std::mutex mutex, output;
static std::vector<char> issued;

static size_t next_id() {
    std::unique_lock<std::mutex> lock(mutex, std::defer_lock);
    if (fixed) lock.lock();
    issued.push_back(1);
    return issued.size();
}

static std::string field(const std::string &line, const std::string &key) {
    size_t start = line.find_first_not_of("\": ", line.find('"' + key + '"') + key.size() + 1);
    return line.substr(start, line.find_first_of("\",}", start) - start);
}

static void handle(const std::string &line) {
    std::string type = field(line, "type"), node = field(line, "dest");
    size_t id = type == "generate" ? next_id() : 0;
    std::lock_guard<std::mutex> lock(output);
    std::cout << R"({"src":")" << node << R"(","dest":")" << field(line, "src") << R"(","body":{"type":")" << type
              << R"(_ok","in_reply_to":)" << field(line, "msg_id") << R"(,"id":")" << node << '-' << id << "\"}}"
              << std::endl;
}

int main(int count, char **arguments) {
    fixed = count > 2 && std::string(arguments[2]) == "fixed";
    std::cin.tie(nullptr);
    for (std::string line; std::getline(std::cin, line);) std::thread(handle, line).detach();
}
