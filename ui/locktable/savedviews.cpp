// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/savedviews.h"

#include "common/settings.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

namespace lockscope {

namespace {

QList<SavedView> builtInViews()
{
    return {
        { SavedViews::tr("No TTL"), QStringLiteral("state:no_ttl"), {}, true },
        { SavedViews::tr("Expires within 5 s"), QStringLiteral("ttl<5s"), {}, true },
        { SavedViews::tr("Held for over 10 minutes"), QStringLiteral("held>10m"), {}, true },
        { SavedViews::tr("Possibly stuck"), QStringLiteral("stuck:"), {}, true, LockColumn::Suspicion },
    };
}

QList<SavedView> parse(const QByteArray& json)
{
    QList<SavedView> views;
    const QJsonArray array = QJsonDocument::fromJson(json).array();
    for (const QJsonValue& value : array) {
        const QJsonObject object = value.toObject();
        const SavedView view { object.value(QStringLiteral("name")).toString(),
            object.value(QStringLiteral("filter")).toString(),
            QByteArray::fromBase64(object.value(QStringLiteral("layout")).toString().toLatin1()), false };
        if (SavedViews::isUsable(view.name) && views.size() < SavedViews::maximumCount)
            views.append(view);
    }
    return views;
}

qsizetype indexOf(const QList<SavedView>& views, const QString& name)
{
    const auto found = std::ranges::find(views, name, &SavedView::name);
    return found == views.end() ? -1 : found - views.begin();
}

} // namespace

SavedViews::SavedViews(Settings& settings, QObject* parent)
    : QObject(parent)
    , m_settings(settings)
{
}

QList<SavedView> SavedViews::all() const { return builtInViews() + own(); }

QList<SavedView> SavedViews::own() const
{
    (void)m_settings.sync(); // picks up the views of other windows; on failure, the known views remain
    return parse(m_settings.bytes(Setting::SavedViews));
}

bool SavedViews::isUsable(const QString& name)
{
    const QList<SavedView> ours = builtInViews();
    return !name.trimmed().isEmpty() && name.size() <= maximumNameLength
        && !std::ranges::contains(ours, name, &SavedView::name);
}

bool SavedViews::save(const SavedView& view)
{
    QList<SavedView> views = own();
    const qsizetype index = indexOf(views, view.name);
    if (!isUsable(view.name) || (index < 0 && views.size() >= maximumCount))
        return false;
    if (index < 0)
        views.append(view);
    else
        views[index] = view;
    store(views);
    return true;
}

bool SavedViews::rename(const QString& from, const QString& to)
{
    QList<SavedView> views = own();
    const qsizetype index = indexOf(views, from);
    if (index < 0 || !isUsable(to) || indexOf(views, to) >= 0)
        return false;
    views[index].name = to;
    store(views);
    return true;
}

void SavedViews::remove(const QString& name)
{
    QList<SavedView> views = own();
    if (const qsizetype index = indexOf(views, name); index >= 0) {
        views.removeAt(index);
        store(views);
    }
}

void SavedViews::store(const QList<SavedView>& views)
{
    QJsonArray array;
    for (const SavedView& view : views)
        array.append(QJsonObject { { QStringLiteral("name"), view.name }, { QStringLiteral("filter"), view.filter },
            { QStringLiteral("layout"), QString::fromLatin1(view.layout.toBase64()) } });
    m_settings.setValue(Setting::SavedViews, QJsonDocument(array).toJson(QJsonDocument::Compact));
    if (const Status kept = m_settings.sync(); !kept)
        Q_EMIT notKept(kept.error());
    Q_EMIT changed();
}

} // namespace lockscope
