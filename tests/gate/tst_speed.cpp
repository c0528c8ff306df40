// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// A plan of fifty thousand changes: how long the gate takes and how much memory, beside what reading it takes at all.
//
// The measure: 50,000 changes of 21.8 MB, which the reference's gate, a Python program, read and judged in 1.6 s, 0.3 s of
// them its start. The plan that is made here is as large; Python 3.11 takes 1.1 to 1.3 s to load and walk it.
#include "core/gate/guards.h"
#include "tests/support/benchmark.h"
#include "tests/support/testmain.h"
#include "workers/files/largefile.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#include <simdjson.h>

#include <algorithm>
#include <cmath>
#include <functional>
#include <vector>

#include <ctime>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

using namespace Qt::StringLiterals;
using namespace csis;

namespace {

constexpr int changes = 50'000;
constexpr double referencePlan = 21.8e6; ///< bytes
constexpr double limit = 80;             ///< milliseconds

QByteArray entry(int i)
{
    const QByteArray n = QByteArray::number(i);
    const char *actions[] = {R"("update")", R"("create")", R"("no-op")", R"("delete","create")"};
    return R"({"address":"module.storage_)" + n + R"(.aws_ebs_volume.this","module_address":"module.storage_)" + n
        + R"(","mode":"managed","type":"aws_ebs_volume","name":"this","provider_name":"registry.terraform.io/hashicorp/aws","change":{"actions":[)"
        + actions[i % 4] + R"(],"before":{"id":"vol-)" + n + R"(","size":20,"tags":{"Name":"storage )" + n
        + R"("}},"after":{"id":"vol-)" + n + R"(","size":21,"tags":{"Name":"storage )" + n
        + R"("}},"after_unknown":{},"before_sensitive":{},"after_sensitive":{}}})";
}

void write(const QString &path)
{
    QFile file(path);
    if (!file.open(QIODevice::WriteOnly))
        return;
    file.write(R"({"format_version":"1.2","terraform_version":"1.11.4","resource_changes":[)");
    for (int i = 0; i < changes; ++i)
        file.write((i > 0 ? "," : "") + entry(i));
    file.write("]}");
}

gate::Whitelist whitelist()
{
    gate::Whitelist list;
    for (int i = 3; i < changes; i += 4)
        list.allowed.append(u"module.storage_%1"_s.arg(i));
    return list;
}

std::size_t walk(const simdjson::dom::element &element)
{
    std::size_t count = 1;
    simdjson::dom::array list;
    simdjson::dom::object object;
    if (element.get_array().get(list) == simdjson::SUCCESS) {
        for (const auto one : list)
            count += walk(one);
    } else if (element.get_object().get(object) == simdjson::SUCCESS) {
        for (const auto field : object)
            count += walk(field.value);
    }
    return count;
}

// Milliseconds of processor time: the work is of one thread, and what others do on the machine counts for nothing.
double processorTime()
{
    timespec time = {};
    ::clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &time);
    return double(time.tv_sec) * 1e3 + double(time.tv_nsec) / 1e6;
}

// The fastest of several rounds of each work, in turns, so that a slow while hits all of them.
std::vector<double> fastest(const std::vector<std::function<void()>> &works)
{
    std::vector<double> best(works.size(), std::numeric_limits<double>::max());
    for (int round = 0; round < 30; ++round) {
        for (std::size_t i = 0; i < works.size(); ++i) {
            const double begun = processorTime();
            works[i]();
            best[i] = std::min(best[i], processorTime() - begun);
        }
    }
    return best;
}

// The most memory that a process of its own takes, in bytes.
template<class Work> qint64 peak(Work work)
{
    const pid_t child = ::fork();
    if (child == 0) {
        work();
        ::_exit(0);
    }
    rusage usage = {};
    int status = 0;
    ::wait4(child, &status, 0, &usage);
    return qint64(usage.ru_maxrss) * 1024;
}

} // namespace

class TestSpeed : public QObject
{
    Q_OBJECT
    QTemporaryDir m_folder;

private Q_SLOTS:
    void fiftyThousandChanges()
    {
        const QString path = m_folder.filePath(u"plan.json"_s);
        write(path);
        const qint64 size = QFileInfo(path).size();
        QVERIFY2(std::abs(double(size) - referencePlan) < 0.01 * referencePlan, "as large as the reference's");
        const gate::Whitelist list = whitelist();
        const auto judge = [&](bool guards) {
            auto plan = gate::readPlan(*files::readLargeFile(path), {guards, false});
            gate::Verdict verdict = gate::judge(std::move(*plan), list);
            if (guards)
                gate::applyGuards(verdict, {}, std::nullopt);
            return verdict;
        };
        // Memory first, while this process is small.
        const qint64 bare = peak([] {});
        const qint64 taken = peak([&] { judge(false); }) - bare;
        const qint64 guarded = peak([&] { judge(true); }) - bare;

        std::size_t seen = 0;
        const auto readAndWalk = [&] {
            simdjson::dom::parser parser;
            simdjson::dom::element root;
            const QByteArray bytes = *files::readLargeFile(path);
            if (parser.parse(bytes.constData(), std::size_t(bytes.size())).get(root) == simdjson::SUCCESS)
                seen = walk(root);
        };
        bool passes = true;
        const std::vector<double> times = fastest({readAndWalk, [&] { passes = judge(false).passed() && passes; }, [&] { passes = judge(true).passed() && passes; }});
        QVERIFY(seen > std::size_t(changes) * 20);
        QVERIFY(passes);
        const double dom = times[0];
        const double gate = times[1];
        const double withGuards = times[2];
        qInfo().noquote() << u"%1 MB: read and walked %2 ms, gate %3 ms (%4 times), with guards %5 ms; memory %6 and %7 times the file"_s
                                 .arg(double(size) / 1e6, 0, 'f', 1).arg(dom, 0, 'f', 1).arg(gate, 0, 'f', 1).arg(gate / dom, 0, 'f', 2)
                                 .arg(withGuards, 0, 'f', 1).arg(double(taken) / double(size), 0, 'f', 2).arg(double(guarded) / double(size), 0, 'f', 2);
        QVERIFY2(taken <= 5 * size, "memory");
        test::reportGoal("the gate with guards, as in a run", withGuards, limit);
        test::checkRatio("the gate to parsing the plan", gate, dom, 2);
        test::checkRatio("the gate with guards to parsing the plan", withGuards, dom, 4);
    }
};

CSIS_TEST_MAIN(TestSpeed)
#include "tst_speed.moc"
