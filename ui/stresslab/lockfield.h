// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QHash>
#include <QLineEdit>

#include <functional>

class QStringListModel;

namespace lockscope {

/// A field for the key or pattern of a live lock, which completes what is typed. GUI thread.
class LockField final : public QLineEdit {
    Q_OBJECT
public:
    /// Returns a limited number of the keys and patterns that contain its argument.
    using Source = std::function<QByteArrayList(const QByteArray&)>;

    explicit LockField(QWidget* parent = nullptr);

    void setSource(Source source) { m_source = std::move(source); }
    /// The bytes of a completed name, which may be shown escaped or masked; otherwise the typed text.
    [[nodiscard]] QByteArray name() const { return m_offered.value(text(), text().toUtf8()); }

private:
    void offerNames(const QString& typed);

    Source m_source;
    QStringListModel* m_names;
    QHash<QString, QByteArray> m_offered; // by shown text
};

} // namespace lockscope
