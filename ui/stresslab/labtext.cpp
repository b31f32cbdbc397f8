// SPDX-License-Identifier: GPL-3.0-or-later
#include "stresslab/labtext.h"

#include "lab/report/stressoutcome.h"

#include <QCoreApplication>
#include <QLocale>

#include <array>

namespace lockscope {

namespace {

/// Carries tr() for the texts of this file that people read.
struct LabText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::StressLab)
};

constexpr std::array testResultWords {
    QT_TRANSLATE_NOOP("lockscope::StressLab", "Failed"),
    QT_TRANSLATE_NOOP("lockscope::StressLab", "Stalled"),
    QT_TRANSLATE_NOOP("lockscope::StressLab", "Not tested"),
    QT_TRANSLATE_NOOP("lockscope::StressLab", "Passed"),
};

constexpr std::array violationTitles {
    QT_TRANSLATE_NOOP("lockscope::StressLab", "Overlap"),
    QT_TRANSLATE_NOOP("lockscope::StressLab", "Lost update"),
    QT_TRANSLATE_NOOP("lockscope::StressLab", "Foreign release"),
    QT_TRANSLATE_NOOP("lockscope::StressLab", "Foreign renewal"),
    QT_TRANSLATE_NOOP("lockscope::StressLab", "Fencing token decreased"),
    QT_TRANSLATE_NOOP("lockscope::StressLab", "Orphan"),
};

constexpr std::array causeTitles {
    QT_TRANSLATE_NOOP("lockscope::StressLab", "Unknown"),
    QT_TRANSLATE_NOOP("lockscope::StressLab", "Refusal ignored"),
    QT_TRANSLATE_NOOP("lockscope::StressLab", "Lease too short"),
    QT_TRANSLATE_NOOP("lockscope::StressLab", "Client paused"),
    QT_TRANSLATE_NOOP("lockscope::StressLab", "Clock jumped"),
    QT_TRANSLATE_NOOP("lockscope::StressLab", "Deleted by another client"),
    QT_TRANSLATE_NOOP("lockscope::StressLab", "Renewed by another client"),
    QT_TRANSLATE_NOOP("lockscope::StressLab", "Server lost data"),
    QT_TRANSLATE_NOOP("lockscope::StressLab", "No lease"),
    QT_TRANSLATE_NOOP("lockscope::StressLab", "Granted twice"),
};

constexpr std::array causeSentences {
    QT_TRANSLATE_NOOP("lockscope::StressLab", "The cause could not be determined."),
    QT_TRANSLATE_NOOP("lockscope::StressLab", "The client proceeded even though the server refused the lock."),
    QT_TRANSLATE_NOOP("lockscope::StressLab", "The critical section outlasted the lease."),
    QT_TRANSLATE_NOOP("lockscope::StressLab", "The client resumed from a pause after its lease had expired."),
    QT_TRANSLATE_NOOP("lockscope::StressLab", "The client relied on a clock that had jumped."),
    QT_TRANSLATE_NOOP("lockscope::StressLab", "Another client deleted the lock earlier without checking the token."),
    QT_TRANSLATE_NOOP(
        "lockscope::StressLab", "A client renewed another client's lock because it did not check the token."),
    QT_TRANSLATE_NOOP(
        "lockscope::StressLab", "The server restarted and lost its data, or a replica without the lock was promoted."),
    QT_TRANSLATE_NOOP("lockscope::StressLab", "The lock was acquired without a TTL, so it never expires."),
    QT_TRANSLATE_NOOP("lockscope::StressLab", "The lock service granted the lock to both clients."),
};

static_assert(testResultWords.size() == size_t(TestResult::Passed) + 1);
static_assert(violationTitles.size() == size_t(ViolationKind::Orphan) + 1);
static_assert(causeTitles.size() == size_t(ViolationCause::GrantedTwice) + 1);
static_assert(causeSentences.size() == causeTitles.size());

} // namespace

bool hasChosenLoad(const StressConfig& config)
{
    const auto loadOf = [](const StressConfig& of) {
        return std::tie(of.clients, of.keys, of.ttl, of.hold, of.duration, of.sections, of.rate, of.wait, of.retry,
            of.renew, of.faults, of.proxied, of.runsChecks);
    };
    const StressConfig usual;
    return loadOf(config) != loadOf(usual);
}

QString testResultWord(TestResult result) { return LabText::tr(testResultWords.at(size_t(result))); }

QString violationTitle(ViolationKind kind) { return LabText::tr(violationTitles[size_t(kind)]); }

QString causeTitle(ViolationCause cause) { return LabText::tr(causeTitles[size_t(cause)]); }

QString causeSentence(ViolationCause cause) { return LabText::tr(causeSentences[size_t(cause)]); }

QString RunScale::timeText(qint64 ns) const
{
    const double seconds = double(ns) * double(factor) / 1e9;
    return QCoreApplication::translate("lockscope::StressLab", "%1 s")
        .arg(QLocale().toString(seconds, 'f', factor > 1 ? 2 : 4));
}

QString lengthText(qint64 ns)
{
    const QLocale locale;
    if (ns < 1'000'000)
        return LabText::tr("%1 µs").arg(locale.toString(double(ns) / 1e3, 'f', 0));
    if (ns < 1'000'000'000)
        return LabText::tr("%1 ms").arg(locale.toString(double(ns) / 1e6, 'f', ns < 10'000'000 ? 2 : 1));
    return LabText::tr("%1 s").arg(locale.toString(double(ns) / 1e9, 'f', 2));
}

QString countText(double value)
{
    const QLocale locale;
    if (value >= 1e7)
        return LabText::tr("%1 M").arg(locale.toString(value / 1e6, 'f', 1));
    if (value >= 1e5)
        return LabText::tr("%1 k").arg(locale.toString(value / 1e3, 'f', 0));
    return locale.toString(value, 'f', value < 10 && value > 0 && value != double(qint64(value)) ? 1 : 0);
}

} // namespace lockscope
