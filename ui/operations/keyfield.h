// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "deployment/deployment.h"

#include <QPointer>
#include <QWidget>

#include <functional>
#include <optional>

class QLabel;
class QLineEdit;
class QTimer;

namespace lockscope {

/// A line for a lock's key, which may be typed in any form in which it is shown (base/config/typedbytes.h). Where that
/// is more than one key, the server says which of them is there; exact bytes win. A line below tells how it was
/// understood.
class KeyField final : public QWidget {
    Q_OBJECT
public:
    explicit KeyField(Deployment* deployment, QWidget* parent = nullptr);

    /// Offers the keys that `find` returns for the typed text.
    void completeWith(const std::function<QByteArrayList(const QByteArray& part)>& find);

    /// These bytes, whatever they look like, until something else is typed.
    void setKey(const QByteArray& key);
    void setDatabase(qint32 database); ///< where it is looked for; -1: that of the URI
    [[nodiscard]] bool isEmpty() const;
    /// Calls `then` with the key that is meant: at once, or when the server has said. Without a key where several locks
    /// are shown so; the line below says it.
    void find(const std::function<void(const std::optional<QByteArray>& key)>& then);

Q_SIGNALS:
    void edited(); ///< the text is another one

private:
    void readText();
    void look(qsizetype reading);
    void lookForShortened();
    void settle(const std::optional<QByteArray>& key, const QString& note);
    [[nodiscard]] QString noteOf(const QByteArray& key) const;

    QPointer<Deployment> m_deployment;
    QLineEdit* m_edit;
    QLabel* m_note;
    QTimer* m_typing;
    qint32 m_database = -1;
    QByteArray m_typed;
    QByteArrayList m_readings;
    quint64 m_question = 0; ///< answers to earlier ones do not count
    bool m_isSettled = true;
    std::optional<QByteArray> m_key;
    std::function<void(const std::optional<QByteArray>&)> m_then;
};

} // namespace lockscope
