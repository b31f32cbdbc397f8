// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/style/icons.h"

#include "base/logging.h"

#include <QFile>
#include <QGuiApplication>
#include <QIconEngine>
#include <QPainter>
#include <QPalette>
#include <QPixmapCache>
#include <QSet>
#include <QSvgRenderer>

namespace lockscope {

namespace {

QByteArray svgSource(const QString& name)
{
    QFile file(QStringLiteral(":/icons/%1.svg").arg(name));
    if (!file.open(QIODevice::ReadOnly)) {
        qCWarning(logUi, "no icon named %ls", qUtf16Printable(name));
        return {};
    }
    return file.readAll();
}

class TintedIconEngine final : public QIconEngine {
public:
    explicit TintedIconEngine(QString name)
        : m_name(std::move(name))
    {
    }
    void paint(QPainter* painter, const QRect& rect, QIcon::Mode mode, QIcon::State) override
    {
        const qreal ratio = painter->device()->devicePixelRatioF();
        painter->drawPixmap(
            rect.topLeft(), tintedPixmap(m_name, color(mode), qMin(rect.width(), rect.height()), ratio));
    }
    QPixmap pixmap(const QSize& size, QIcon::Mode mode, QIcon::State) override
    {
        return tintedPixmap(m_name, color(mode), qMin(size.width(), size.height()));
    }
    QPixmap scaledPixmap(const QSize& size, QIcon::Mode mode, QIcon::State, qreal scale) override
    {
        // The size is in device pixels already.
        QPixmap pixmap = tintedPixmap(m_name, color(mode), qMin(size.width(), size.height()));
        pixmap.setDevicePixelRatio(scale);
        return pixmap;
    }
    [[nodiscard]] QIconEngine* clone() const override { return new TintedIconEngine(m_name); }
    bool isNull() override { return false; }

private:
    static QColor color(QIcon::Mode mode)
    {
        const QPalette palette = QGuiApplication::palette();
        if (mode == QIcon::Disabled)
            return palette.color(QPalette::Disabled, QPalette::ButtonText);
        return palette.color(QPalette::ButtonText);
    }

    QString m_name;
};

} // namespace

QIcon themedIcon(const QString& name)
{
    // A list asks for each of its rows, and opening the file takes longer than adding the row.
    static QSet<QString> existing;
    if (!existing.contains(name) && svgSource(name).isEmpty())
        return {};
    existing.insert(name);
    return QIcon(new TintedIconEngine(name));
}

QPixmap tintedPixmap(const QString& name, const QColor& color, int size, qreal devicePixelRatio)
{
    if (size <= 0) // a button is painted before its layout has given it room
        return {};
    // The table calls this for each row of each frame, and QString::arg() would take longer than drawing the icon.
    const QString cacheKey = QLatin1StringView("lockscope/") + name + u'/' + QString::number(color.rgb(), 16) + u'/'
        + QString::number(size) + u'/' + QString::number(qRound(devicePixelRatio * 1000));
    QPixmap pixmap;
    if (QPixmapCache::find(cacheKey, &pixmap))
        return pixmap;
    QByteArray source = svgSource(name);
    source.replace("currentColor", color.name().toLatin1());
    pixmap = QPixmap(QSize(size, size) * devicePixelRatio);
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
    QSvgRenderer(source).render(&painter);
    painter.end();
    pixmap.setDevicePixelRatio(devicePixelRatio);
    QPixmapCache::insert(cacheKey, pixmap);
    return pixmap;
}

QIcon tintedListIcon(const QString& name, const QColor& color)
{
    constexpr int side = 16;
    const qreal ratio = qApp->devicePixelRatio();
    QIcon icon(tintedPixmap(name, color, side, ratio));
    icon.addPixmap(tintedPixmap(name, color, side, ratio), QIcon::Selected);
    return icon;
}

} // namespace lockscope
