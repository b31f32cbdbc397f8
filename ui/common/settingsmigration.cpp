// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/settingsmigration.h"

#include "base/text/addresssecrets.h"
#include "common/savedlayout.h"
#include "table/lockcolumn.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

namespace lockscope {

namespace {

// Version 1 was written at each end of the program, whether anything had been chosen or not.
bool isFormerDefault(const SavedLayout& layout)
{
    constexpr int shownFirst = int(LockColumn::Renewals) + 1;
    for (int i = 0; i < int(layout.columns.size()); ++i) {
        const SavedColumn& column = layout.columns[i];
        if (columnById(column.id) != i || column.place != i || column.isHidden != (i >= shownFirst))
            return false;
    }
    return layout.sortColumn == "remaining" && !layout.isDescending;
}

void takePresentDefault(SavedLayout& layout)
{
    layout.sortColumn = lockColumnSpec(usualLockSort.column).id;
    layout.isDescending = usualLockSort.order == Qt::DescendingOrder;
    layout.columns.clear();
}

// The table hid the token by default, so that was nobody's choice.
void showTokenColumn(SavedLayout& layout)
{
    const auto token = std::ranges::find(layout.columns, QByteArray("token"), &SavedColumn::id);
    const auto holder = std::ranges::find(layout.columns, QByteArray("owner"), &SavedColumn::id);
    if (token == layout.columns.end() || holder == layout.columns.end() || !token->isHidden)
        return;

    const qint32 place = holder->place + 1;
    for (SavedColumn& column : layout.columns)
        column.place += column.place >= place ? 1 : 0;
    *token = { token->id, 0, place, false };
}

/// Each saved view has a layout of its own.
QByteArray migratedViews(const QByteArray& stored)
{
    const QJsonArray views = QJsonDocument::fromJson(stored).array();
    QJsonArray migrated;
    for (const QJsonValue& value : views) {
        QJsonObject view = value.toObject();
        const QByteArray layout = QByteArray::fromBase64(view.value(u"layout").toString().toLatin1());
        if (!layout.isEmpty())
            view.insert(u"layout", QString::fromLatin1(migratedLayout(layout).toBase64()));
        migrated.append(view);
    }
    return migrated == views ? stored : QJsonDocument(migrated).toJson(QJsonDocument::Compact);
}

/// Version 0.1 had docks instead of panels. QMainWindow::saveState() wrote each dock's name, and then flags whose
/// lowest bit is "visible".
QByteArray panelsWithFormerDocks(const QByteArray& stored, const QByteArray& windowState)
{
    const QJsonObject panels = QJsonDocument::fromJson(stored).object();
    QJsonObject migrated = panels;
    for (const char* panel : { "details", "monitor" }) {
        QByteArray name; // in big-endian UTF-16
        for (const QByteArray dock = QByteArray(panel) + "Dock"; const char letter : dock)
            name.append('\0').append(letter);
        const qsizetype at = windowState.indexOf(name);
        const bool hasDock = at >= 0 && at + name.size() < windowState.size();
        if (hasDock && !panels.contains(QLatin1StringView(panel)))
            migrated.insert(QLatin1StringView(panel), (windowState.at(at + name.size()) & 1) != 0);
    }
    return migrated == panels ? stored : QJsonDocument(migrated).toJson(QJsonDocument::Compact);
}

/// The password of redis://PASSWORD@host was taken for a user, and stored.
QStringList withoutStoredPasswords(QStringList entries)
{
    for (QString& entry : entries)
        entry = withoutSecrets(entry, LoneWord::Judged);
    return entries;
}

} // namespace

QHash<Setting, QVariant> migratedSettings(const IniFile& stored)
{
    QHash<Setting, QVariant> migrated;
    const auto storedValue = [&stored](Setting setting) { return stored.value(Settings::keyOf(setting)); };
    const auto migrate = [&migrated](Setting setting, const auto& before, const auto& step) {
        if (const auto after = step(before); after != before)
            migrated.insert(setting, QVariant(after));
    };
    for (const Setting setting : { Setting::RecentUris, Setting::Environments })
        migrate(setting, storedValue(setting).toStringList(), withoutStoredPasswords);
    migrate(Setting::TableLayout, storedValue(Setting::TableLayout).toByteArray(), migratedLayout);
    migrate(Setting::SavedViews, storedValue(Setting::SavedViews).toByteArray(), migratedViews);
    migrate(Setting::Panels, storedValue(Setting::Panels).toByteArray(), [&storedValue](const QByteArray& panels) {
        return panelsWithFormerDocks(panels, storedValue(Setting::WindowState).toByteArray());
    });
    return migrated;
}

QByteArray migratedLayout(const QByteArray& stored)
{
    SavedLayout layout;
    if (!readSavedLayout(stored, layout))
        return stored;
    if (layout.version == 1 && isFormerDefault(layout))
        takePresentDefault(layout);
    if (!layout.knowsTokenColumn)
        showTokenColumn(layout);
    return savedLayoutBytes(layout);
}

bool isRetiredSetting(const QString& name) { return name == u"window/timeline"; }

} // namespace lockscope
