// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Request rates at 10 connections, next to a bare server in the same run. Only the ratios carry over to other computers.
// CSIS_BENCH_BASELINE_PORT compares with another server on 127.0.0.1 instead.
#include "tests/stateserver/bareserver.h"
#include "tests/stateserver/serverstand.h"

#include <QCryptographicHash>
#include <QTest>

#include <algorithm>
#include <atomic>
#include <thread>

#include <arpa/inet.h>
#include <fcntl.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

using namespace csis::test;

namespace {

const QByteArray one = "11111111-1111-4111-8111-111111111111";
constexpr auto lasts = std::chrono::milliseconds(500);
constexpr int connections = 10;
constexpr int rounds = 5;
constexpr double targetRatio = 0.9;

struct Figure {
    double perSecond = 0;
    double middle = 0; ///< ms
    double slowest = 0; ///< ms, of 99 in 100
    int faults = 0;
};

// Does something again and again in several threads for a while.
template<class Make> Figure measure(int threads, const Make &make)
{
    std::vector<std::vector<double>> times(static_cast<size_t>(threads));
    std::atomic<int> faults = 0;
    std::vector<std::thread> running;
    const auto begin = std::chrono::steady_clock::now();
    for (int which = 0; which < threads; ++which) {
        running.emplace_back([&, which] {
            auto once = make(which);
            while (std::chrono::steady_clock::now() - begin < lasts) {
                const auto start = std::chrono::steady_clock::now();
                faults += once() ? 0 : 1;
                times[size_t(which)].push_back(std::chrono::duration<double, std::milli>(std::chrono::steady_clock::now() - start).count());
            }
        });
    }
    for (std::thread &thread : running)
        thread.join();
    const double seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - begin).count();
    std::vector<double> all;
    for (const auto &part : times)
        all.insert(all.end(), part.begin(), part.end());
    std::ranges::sort(all);
    return {double(all.size()) / seconds, all[all.size() / 2], all[all.size() * 99 / 100], faults};
}

// A client that costs little itself.
class Client
{
public:
    explicit Client(int port) : m_socket(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0))
    {
        sockaddr_in address = {};
        address.sin_family = AF_INET;
        address.sin_port = htons(quint16(port));
        address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        const int now = 1;
        ::setsockopt(m_socket, IPPROTO_TCP, TCP_NODELAY, &now, sizeof now);
        ::connect(m_socket, reinterpret_cast<const sockaddr *>(&address), sizeof address);
        m_buffer.resize(1 << 20);
    }
    Client(Client &&other) noexcept : m_socket(std::exchange(other.m_socket, -1)), m_buffer(std::move(other.m_buffer)) {}
    ~Client()
    {
        if (m_socket >= 0)
            ::close(m_socket);
    }

    int ask(const QByteArray &bytes)
    {
        for (qsizetype sent = 0; sent < bytes.size();) {
            const ssize_t part = ::send(m_socket, bytes.constData() + sent, size_t(bytes.size() - sent), MSG_NOSIGNAL);
            if (part <= 0)
                return 0;
            sent += part;
        }
        QByteArray head;
        qint64 left = -1;
        while (left != 0) {
            const ssize_t part = ::recv(m_socket, m_buffer.data(), size_t(m_buffer.size()), 0);
            if (part <= 0)
                return 0;
            if (left < 0) {
                head += QByteArrayView(m_buffer).first(part);
                const qsizetype end = head.indexOf("\r\n\r\n");
                if (end < 0)
                    continue;
                const qsizetype length = head.indexOf("Content-Length: ") + 16;
                left = head.sliced(length, head.indexOf('\r', length) - length).toLongLong() - (head.size() - end - 4);
            } else {
                left -= part;
            }
        }
        return head.sliced(9, 3).toInt();
    }

private:
    int m_socket;
    QByteArray m_buffer;
};

QByteArray statePath(int connection)
{
    return "team/bench-" + QByteArray::number(connection);
}

// JSON with as many tokens per byte as a real state. The serial comes last, so that only the end changes.
QByteArray stateUpToSerial(int size)
{
    QByteArray text = R"({"version": 4, "lineage": "bench", "resources": [)";
    while (text.size() < size)
        text += "\n    {\n      \"type\": \"aws_instance\",\n      \"id\": \"i-0123456789abcdef0\",\n      \"monitoring\": false\n    },";
    return text + R"({}], "serial": )";
}

Figure measureRequests(int port, const QByteArray &method, int size, bool hasDigest)
{
    static std::atomic<qint64> serial = 100000000;
    const QByteArray placeholder(24, '?');
    const QByteArray body = method == "GET" ? QByteArray() : stateUpToSerial(size) + "000000000}";
    const QByteArray fields = basic("cd", "pass of cd") + (hasDigest ? "Content-MD5: " + placeholder + "\r\n" : QByteArray());
    return measure(connections, [&](int connection) {
        QByteArray bytes = request(method, "/state/" + statePath(connection) + "?ID=" + one, fields, body);
        return [&, bytes, digestAt = bytes.indexOf(placeholder), client = Client(port)]() mutable {
            if (!body.isEmpty())
                bytes.replace(bytes.size() - 10, 9, QByteArray::number(++serial));
            if (hasDigest)
                bytes.replace(digestAt, placeholder.size(), QCryptographicHash::hash(QByteArrayView(bytes).last(body.size()), QCryptographicHash::Md5).toBase64());
            return client.ask(bytes) == 200;
        };
    });
}

} // namespace

class StateBench : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void requests_data()
    {
        QTest::addColumn<QByteArray>("method");
        QTest::addColumn<int>("size");
        QTest::addColumn<bool>("hasDigest");
        QTest::newRow("post-1k") << "POST"_ba << (1 << 10) << false;
        QTest::newRow("post-1m") << "POST"_ba << (1 << 20) << false;
        QTest::newRow("post-1m-md5") << "POST"_ba << (1 << 20) << true; // as OpenTofu sends it
        QTest::newRow("get-1m") << "GET"_ba << (1 << 20) << false;
    }

    void requests()
    {
        QFETCH(QByteArray, method);
        QFETCH(int, size);
        QFETCH(bool, hasDigest);
        ServerStand stand;
        QVERIFY(stand.start());
        const BareServer bare(stand.file(u"."_s).toUtf8());
        const int otherPort = environment("CSIS_BENCH_BASELINE_PORT").toInt();
        const int barePort = otherPort > 0 ? otherPort : bare.port();
        for (int connection = 0; connection < connections; ++connection)
            QCOMPARE(stand.cd("LOCK", statePath(connection), lockRecord(one)).status, 200);
        for (const int port : {stand.url().port(), barePort})
            QCOMPARE(measureRequests(port, "POST", size, false).faults, 0);

        // Rounds alternate, so that other load on the computer affects both servers.
        std::vector<std::pair<Figure, Figure>> results;
        for (int round = 0; round < rounds; ++round) {
            const Figure ours = measureRequests(stand.url().port(), method, size, hasDigest);
            const Figure baseline = measureRequests(barePort, method, size, hasDigest);
            QCOMPARE(ours.faults + baseline.faults, 0);
            results.emplace_back(ours, baseline);
        }
        const auto ratio = [](const auto &result) { return result.first.perSecond / result.second.perSecond; };
        std::ranges::sort(results, {}, ratio);
        const auto &median = results.at(rounds / 2);
        qInfo("%.0f/s (p50 %.1f ms, p99 %.1f ms), baseline %.0f/s, ratio %.2f (%.2f to %.2f)", median.first.perSecond, median.first.middle,
              median.first.slowest, median.second.perSecond, ratio(median), ratio(results.front()), ratio(results.back()));
        qInfo("TARGET %s: ratio %.2f (target %.2f)", ratio(median) >= targetRatio ? "met" : "missed", ratio(median), targetRatio);
        // The regression limits leave room for the variation between runs, which is large for writes.
        QCOMPARE_GE(ratio(median), method == "GET" ? 0.5 : size < (1 << 20) ? 0.2 : 0.3);
    }
};

CSIS_TEST_MAIN(StateBench)
#include "tst_bench.moc"
