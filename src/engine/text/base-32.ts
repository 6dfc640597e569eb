/** Crockford's base 32. It has no case, and no letter that looks like a digit. Stored codes and keys depend on its order. */
export const alphabet = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
