// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/lockstory.h"
#include "support/tracedcapture.h"

// Captures of two workers that share one lock, and the story that a trace tells about them.

namespace lockscope {

inline constexpr const char* storyKey = "lock:invoice-run";

inline QByteArray storyToken(int number) { return TracedCapture::token(number); }

inline MonitorCapture namedWorkers()
{
    MonitorCapture capture;
    capture.command("10.0.0.1:1", { "CLIENT", "SETNAME", "a" });
    capture.command("10.0.0.2:1", { "CLIENT", "SETNAME", "b" });
    capture.release("10.0.0.9:1", storyKey, storyToken(-1));
    return capture;
}

/// Worker a outlasts its TTL of 8 s by 4 s, while b waits and then takes over.
inline MonitorCapture overlappingWorkers()
{
    MonitorCapture capture = namedWorkers();
    capture.setNx("10.0.0.1:1", storyKey, storyToken(1));
    capture.wait(50);
    for (int attempt = 0; attempt <= 80; ++attempt, capture.wait(100))
        capture.setNx("10.0.0.2:1", storyKey, storyToken(2));
    capture.wait(3900);
    return capture;
}

inline TraceReport storyReportOf(MonitorCapture capture, bool isAsked = true)
{
    TraceScope scope;
    if (isAsked)
        scope.query = LockQuery::ofArgument("invoiceRun");
    TraceAnalysis analysis(scope);
    capture.command("10.9.9.9:1", { "PING" });
    analysis.addNode({}).feed(capture.take());
    return analysis.report();
}

/// `a:acquired b:refused*80`, without the release that made the state known.
inline QString storySteps(const LockStory& story)
{
    QStringList steps;
    for (const StoryEvent& event : story) {
        if (!event.client.startsWith(u"10.0.0.9"))
            steps += event.client.section(u' ', 0, 0) + u':' + storyStepName(event.step)
                + (event.count > 1 ? QString(u'*' + QString::number(event.count)) : QString());
    }
    return steps.join(u' ');
}

} // namespace lockscope
