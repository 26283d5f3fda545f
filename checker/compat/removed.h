// A release had an internal header at this path. Its declarations have been removed.
#pragma once
