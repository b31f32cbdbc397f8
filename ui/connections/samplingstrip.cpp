// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/samplingstrip.h"

#include "common/messagestrip.h"
#include "common/session.h"
#include "locks/omissiontext.h"

#include <QAction>
#include <QCoreApplication>
#include <QPushButton>

namespace lockscope {

QWidget* makeSamplingStrip(const Session& session, QAction* deepScan, QWidget* parent)
{
    auto* strip = new MessageStrip(parent);
    strip->setObjectName(QStringLiteral("skippedKeys"));
    strip->setClosable(true);
    const QPushButton* button = strip->addButton(QCoreApplication::translate("lockscope::SamplingStrip", "Deep scan"));
    QObject::connect(button, &QPushButton::clicked, deepScan, &QAction::trigger);
    const auto isClosed = std::make_shared<bool>(false);
    const auto update = [&session, strip, isClosed] {
        const QString text = *isClosed || session.past() ? QString() : sampledOutText(session.status());
        if (text.isEmpty())
            strip->clear();
        else if (text != strip->text())
            strip->showMessage(Tone::Info, text);
    };
    QObject::connect(strip, &MessageStrip::closed, strip, [isClosed] { *isClosed = true; });
    QObject::connect(&session, &Session::deploymentChanged, strip, [isClosed] { *isClosed = false; });
    QObject::connect(&session, &Session::statusChanged, strip, update);
    QObject::connect(&session, &Session::momentChanged, strip, update);
    return strip;
}

} // namespace lockscope
