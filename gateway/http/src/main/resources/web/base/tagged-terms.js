// The tagged attributes of an order, each as {name, noun, kind, codes}.
// The gateway fills this list from its dictionary of order fields when it serves the file.

export const TAGGED_TERMS = [];
