// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/result.h"
#include "operations/model/holderask.h"

#include <QFuture>
#include <QWidget>

#include <functional>

class QLabel;
class QPushButton;

namespace lockscope {

/// Before force: a message to whoever holds the lock. Says how many would hear it, and never that the holder has.
class AskStrip final : public QWidget {
    Q_OBJECT
public:
    using Ask = std::function<QFuture<Result<AskReport>>(const AskRequest&)>;
    enum class Audience : quint8 {
        Unknown, ///< not counted yet, or not on every server
        Nobody,
        Somebody,
    };
    /// Counts at once who listens.
    AskStrip(Ask ask, const QByteArray& key, const LockLocation& place, QWidget* parent = nullptr);
    void setReason(const QString& reason) { m_request.reason = reason; }
    void setAllowed(bool allowed); ///< to send
    [[nodiscard]] Audience audience() const { return m_audience; }

Q_SIGNALS:
    void audienceChanged();

private:
    void showCount(const AskReport& report);
    void ask(bool onlyCount);
    void refresh();

    const Ask m_ask;
    AskRequest m_request;
    QPushButton* m_button;
    QLabel* m_text;
    Audience m_audience = Audience::Unknown;
    bool m_isAllowed = true;
    bool m_isAsking = false;
    bool m_isCountOwed = false; ///< the server did not answer how many listen
};

} // namespace lockscope
