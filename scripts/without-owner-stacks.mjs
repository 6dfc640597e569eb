// The development build of React captures a stack trace for each of up to 10,000 elements in a second. That takes half
// of the time of rendering a view in a test, and only adds detail to a warning. React has no option for it, so we tell
// it that the limit is always reached. All its checks remain.
import React from 'react';

const internals = Reflect.get(React, '__CLIENT_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE');
Object.defineProperty(internals, 'recentlyCreatedOwnerStacks', { get: () => Infinity, set: () => undefined });
