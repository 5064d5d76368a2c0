/** The minimum password length, enforced everywhere a password is set. */
export const PASSWORD_LENGTH_MIN = 12;
/** The maximum password length. Longer passwords are too expensive to hash. */
export const PASSWORD_LENGTH_MAX = 128;
