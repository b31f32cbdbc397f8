#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# update-docs.sh: rewrites the generated pages of docs/reference and the output in the manual's examples.
# Without LOCKSCOPE_UPDATE_DOCS, the same tests fail if a page is stale.
set -euo pipefail
cd "$(dirname "$0")/.."
LOCKSCOPE_UPDATE_DOCS=1 exec ./test.sh -R 'tst_generatedpages|tst_manualpages'
