import { listen } from './inbox.mjs';

listen();
