// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/librarysection.h"

#include "base/config/typedduration.h"
#include "families/jobs/jobstore.h"

#include <QFile>

#include <algorithm>
#include <string_view>

namespace lockscope {

namespace {

constexpr std::pair<QByteArrayView, bool LibraryHabits::*> libraryFlags[] = {
    { "left-to-expire", &LibraryHabits::isLeftToExpire },
    { "expects-release", &LibraryHabits::expectsRelease },
    { "mixes-jobs", &LibraryHabits::mixesJobs },
    { "stops-renewing", &LibraryHabits::stopsRenewingLostLock },
    { "always-ttl", &LibraryHabits::alwaysSetsTtl },
    { "stores-deadline", &LibraryHabits::storesDeadline },
    { "separate-fields", &LibraryHabits::hasSeparateFields },
};

bool addLibraryKey(std::vector<LibrarySection::Key>& keys, const QByteArray& text)
{
    QString fault;
    std::optional<NamePattern> pattern = NamePattern::parse(text, fault);
    if (!pattern)
        return false;
    // Other patterns are ruled out by their first or last byte.
    const bool isInfix = text.startsWith('*') && text.size() > 1;
    const QByteArray rest = isInfix ? text.mid(1) : QByteArray();
    keys.push_back(
        { std::move(*pattern), rest.left(std::ranges::find_first_of(rest, QByteArrayView("*?[<\\")) - rest.begin()) });
    return true;
}

bool readLibraryLease(LibraryHabits& habits, const QByteArray& value)
{
    const QStringList parts = QString::fromLatin1(value).split(QStringLiteral(" every "));
    const std::optional<Milliseconds> ttl = typedDuration(parts.value(0), {});
    const std::optional<Milliseconds> interval = typedDuration(parts.value(1), {});
    if (ttl && interval)
        habits.lease = { *ttl, *interval };
    return ttl && interval;
}

bool readLibraryHabit(LibraryHabits& habits, QByteArrayView key, const QByteArray& value)
{
    for (const auto& [name, flag] : libraryFlags) {
        if (name == key && value == "yes") {
            habits.*flag = true;
            return true;
        }
    }
    if (key == "role") {
        for (int i = 0; i < int(LockRole::None); ++i) {
            if (lockRoleName(LockRole(i)) == QLatin1StringView(value))
                habits.role = LockRole(i);
        }
        return habits.role.has_value();
    }
    if (key == "renewal") {
        habits.renewal = Renewal(QByteArrayList { "manual", "optional", "automatic" }.indexOf(value) + 1);
        return habits.renewal != Renewal::Unknown;
    }
    if (key == "jobs") {
        for (const JobStore& store : jobStores())
            habits.jobs = value == store.name ? &store : habits.jobs;
        return habits.jobs != nullptr;
    }
    if (key == "lease")
        return readLibraryLease(habits, value);
    if (key != "ttl-setting" && key != "minimum-hold-setting")
        return false;
    (key == "ttl-setting" ? habits.ttlSetting : habits.minimumHoldSetting) = QString::fromUtf8(value);
    return true;
}

bool readLibraryEntry(LibrarySection& section, QByteArrayView key, const QByteArray& value)
{
    if (key == "key" || key == "except")
        return addLibraryKey(key == "key" ? section.keys : section.exceptions, value);
    if (key == "family")
        section.families += value;
    else if (key == "source")
        section.source = value;
    else
        return readLibraryHabit(section.habits, key, value);
    return true;
}

} // namespace

bool LibrarySection::names(QByteArrayView key) const
{
    const std::string_view name(key.data(), size_t(key.size()));
    const auto matches = [&](const Key& one) {
        return name.find(std::string_view(one.part.constData(), size_t(one.part.size()))) != std::string_view::npos
            && one.pattern.matches(key);
    };
    return std::ranges::any_of(keys, matches) && std::ranges::none_of(exceptions, matches);
}

std::vector<LibrarySection> parseLibrarySections(const QByteArray& text, QList<int>& faultyLines)
{
    constexpr QByteArrayView header = "[library ";
    std::vector<LibrarySection> sections;
    bool isInside = false;
    for (const QList<ConfLine<QByteArrayView>> lines = readConfLines(text); const auto& line : lines) {
        if (line.kind == ConfLineKind::Header) {
            isInside = line.text.startsWith(header) && line.text.endsWith(']');
            if (isInside)
                sections.push_back({ line.text.sliced(header.size()).chopped(1).toByteArray() });
        } else if (isInside && line.kind != ConfLineKind::Comment
            && (line.kind != ConfLineKind::Entry
                || !readLibraryEntry(sections.back(), line.key, line.value.toByteArray()))) {
            faultyLines += line.number;
        }
    }
    return sections;
}

const std::vector<LibrarySection>& shippedLibrarySections()
{
    static const std::vector<LibrarySection> sections = [] {
        QFile file(QStringLiteral(":/families/shipped.conf"));
        QList<int> faultyLines; // a test reports them
        return parseLibrarySections(file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray(), faultyLines);
    }();
    return sections;
}

} // namespace lockscope
