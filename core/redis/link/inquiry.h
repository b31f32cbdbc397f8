// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/async/singleshot.h"
#include "redis/link/connection.h"

#include <QTimer>

namespace lockscope {

/// A question that takes links of its own. Calls once with the answer, from the event loop or when the connection that
/// it hangs on is deleted, and deletes itself.
template <typename Answer> class Inquiry : public QObject {
public:
    using Handler = UniqueFunction<void(const Answer&)>;
    ~Inquiry() override { tell(); }

protected:
    /// `parent` must be ready. `fallback` is the answer where `patience` ends before there is another.
    Inquiry(Connection& parent, Milliseconds patience, Answer fallback, Handler handler)
        : QObject(&parent)
        , m_answer(std::move(fallback))
        , m_handler(std::move(handler))
    {
        setUpSingleShot(m_patience, this, [this] { finish(); });
        m_patience.start(patience);
    }
    [[nodiscard]] Milliseconds patience() const { return m_patience.intervalAsDuration(); }
    void finish(Answer answer)
    {
        if (!m_isFinished)
            m_answer = std::move(answer);
        finish();
    }
    void finish()
    {
        if (std::exchange(m_isFinished, true))
            return;
        m_patience.stop();
        // In the next turn: whoever is told may close the connection whose answer this is.
        QTimer::singleShot(0, this, [this] {
            deleteLater();
            tell();
        });
    }

    Answer m_answer; ///< as far as it is known

private:
    void tell()
    {
        if (Handler handler = std::move(m_handler))
            handler(m_answer);
    }

    Handler m_handler;
    QTimer m_patience;
    bool m_isFinished = false;
};

} // namespace lockscope
