// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/files/jsonmigration.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QRegularExpression>

#include <algorithm>

namespace lockscope {

namespace {

/// Calls `migrate` for each object in the array `name`, if there is one.
template <typename Migrate> void migrateEach(QJsonObject& parent, QStringView name, const Migrate& migrate)
{
    if (!parent.value(name).isArray())
        return;
    QJsonArray migrated;
    for (const QJsonArray items = parent.value(name).toArray(); const QJsonValue& item : items) {
        QJsonObject object = item.toObject();
        migrate(object);
        migrated.append(object);
    }
    parent.insert(name, migrated);
}

void addMissingField(QJsonObject& object, QStringView name, const QJsonValue& value)
{
    if (!object.contains(name) && !value.isUndefined())
        object.insert(name, value);
}

/// Suggested commands included the password command, and a restored alert is sent again.
void dropPasswordCommands(QJsonObject& notice)
{
    static const QRegularExpression option(
        QStringLiteral(R"( --password-command[ =](?:\$'(?:[^'\\]|\\.)*'|'[^']*'|\\.|[^\s'\\])+)"));
    for (const char16_t* name : { u"diagnose", u"look", u"mend", u"trace" }) {
        if (QString command = notice.value(QStringView(name)).toString(); command.contains(option))
            notice.insert(QStringView(name), command.remove(option));
    }
}

void migrateNoticeOf(QJsonObject& parent)
{
    QJsonObject notice = parent.value(u"notice").toObject();
    dropPasswordCommands(notice);
    parent.insert(u"notice", notice);
}

/// All findings of a lock were in one group, and counted as announced together with that group.
void migrateAlertMemory(QJsonObject& memory)
{
    migrateEach(memory, u"groups", [](QJsonObject& group) {
        migrateNoticeOf(group);
        const QJsonObject notice = group.value(u"notice").toObject();
        addMissingField(group, u"told_rule", notice.value(u"rule"));
        addMissingField(group, u"told_severity", notice.value(u"severity"));
    });
    const QJsonArray groups = memory.value(u"groups").toArray();
    migrateEach(memory, u"subjects", [&groups](QJsonObject& subject) {
        const QJsonValue groupOfLock = subject.value(u"group");
        migrateEach(subject, u"findings", [&](QJsonObject& finding) {
            addMissingField(finding, u"group", groupOfLock);
            const QJsonObject group = groups.at(finding.value(u"group").toInt(-1)).toObject();
            addMissingField(finding, u"announced", group.value(u"told"));
        });
    });
}

void migrateAlertState(QJsonObject& state)
{
    // The state said only whether its coverage was partial.
    if (state.value(u"partial").toBool() && state.value(u"blind_spots").toArray().isEmpty()) {
        const QJsonArray spot { QStringLiteral("not_assessed"),
            QCoreApplication::translate("lockscope::Coverage", "the result may be incomplete"), true };
        QJsonArray spots;
        spots.append(spot);
        state.insert(u"blind_spots", spots);
    }
    migrateEach(state, u"notices", dropPasswordCommands);
    migrateEach(state, u"open", migrateNoticeOf);
    if (QJsonObject memory = state.value(u"memory").toObject(); !memory.isEmpty()) {
        migrateAlertMemory(memory);
        state.insert(u"memory", memory);
    }
}

/// Version 0.5.0 did not mark the incidents of alerts. The problem `no_handover` always has waiters.
bool isUnmarkedAlertIncident(const QJsonValue& incident)
{
    return incident[u"rule"].toString() == u"no_handover" && !incident[u"contended"].toBool()
        && !incident[u"alerts"].toArray().isEmpty() && !incident[u"alert_only"].toBool();
}

void migrateIncidents(QJsonObject& file)
{
    // The file can be large, so it is copied only if it changes.
    const QJsonArray incidents = file.value(u"incidents").toArray();
    if (std::none_of(incidents.begin(), incidents.end(), isUnmarkedAlertIncident))
        return;
    migrateEach(file, u"incidents", [](QJsonObject& incident) {
        if (isUnmarkedAlertIncident(incident))
            incident.insert(u"alert_only", true);
    });
}

void migrateHoldTimes(QJsonObject& times)
{
    // Version 1.0.0 added this field when it began to learn by job.
    if (!times.contains(u"lock_keys"))
        migrateEach(times, u"patterns", [](QJsonObject& pattern) { pattern.insert(u"former_group", true); });

    // Up to version 0.5.0, the group `*` also had keys that now have groups of their own.
    const QJsonArray patterns = times.value(u"patterns").toArray();
    QJsonArray all = patterns;
    for (const QJsonValue& saved : patterns) {
        QJsonObject copy = saved.toObject();
        if (copy.value(u"pattern").toString() != u"*" || copy.contains(u"identifiers_only"))
            continue;
        copy.insert(u"pattern", QString::fromLatin1(formerStarGroup));
        all.append(copy);
    }
    times.insert(u"patterns", all);
}

} // namespace

QJsonObject migratedJson(JsonStore store, QJsonObject stored)
{
    switch (store) {
    case JsonStore::Unchanged:
        break;
    case JsonStore::AlertState:
        migrateAlertState(stored);
        break;
    case JsonStore::Incidents:
        migrateIncidents(stored);
        break;
    case JsonStore::HoldTimes:
        migrateHoldTimes(stored);
        break;
    }
    return stored;
}

} // namespace lockscope
